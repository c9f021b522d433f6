// SPDX-License-Identifier: Apache-2.0
#include "byte_strings.hpp"

#include <algorithm>
#include <map>
#include <string>

#include <fmt/format.h>

#include <heapsum/java/layout.hpp>
#include <heapsum/semantics/input_heap.hpp>

namespace heapsum::report {

namespace {

constexpr std::string_view kByteArray = "(array byte)", kCharArray = "(array char)";

class NamedValues {
 public:
  explicit NamedValues(const HeapLiteral::Named& all) : all_(all.begin(), all.end()) {}

  template <typename T>
  [[nodiscard]] std::optional<T> get(std::string_view name) const {
    const auto at = all_.find(name);
    const T* value = at == all_.end() ? nullptr : std::get_if<T>(&at->second);
    return value == nullptr ? std::nullopt : std::optional(*value);
  }
  [[nodiscard]] std::int64_t number(std::string_view name) const {
    return get<std::int64_t>(name).value_or(0);
  }

 private:
  std::map<std::string, HeapLiteral::Value, std::less<>> all_;
};

HeapLiteral::Object decoded_chars(const NamedValues& bytes, std::int64_t length,
                                  std::int64_t width) {
  HeapLiteral::Object chars{std::string(kCharArray), {{"length", length}}};
  const auto byte = [&](std::int64_t i) { return bytes.number(fmt::format("[{}]", i)) & 0xff; };
  for (std::int64_t i = 0; i < length && length <= semantics::kMostElements; ++i)
    if (const std::int64_t unit = width == 1 ? byte(i) : byte(2 * i) | byte(2 * i + 1) << 8;
        unit != 0)
      chars.fields.emplace_back(fmt::format("[{}]", i), unit);
  return chars;
}

void convert_string(const syntax::Program& program, const syntax::Class& of, HeapLiteral& heap,
                    std::size_t at) {
  const java::Layout* layout = java::layout_of("java/lang/" + of.name);
  if (layout == nullptr || layout->storage != java::Layout::Storage::characters) return;
  const auto has = [&](std::string_view name) {
    return std::ranges::count(of.fields, name, &syntax::Field::name) > 0;
  };
  const NamedValues given(heap.objects[at].fields);
  HeapLiteral::Named& fields = heap.objects[at].fields;
  const std::array<std::string_view, 8> of_jdk{layout->content, layout->size,   java::kCoder,
                                               "wide-at",       "hash",         "hashIsZero",
                                               "maybeLatin1",   "toStringCache"};
  std::erase_if(fields, [&](const auto& f) {
    return !has(f.first) && std::ranges::count(of_jdk, f.first) > 0;
  });
  const auto content = std::ranges::find(of.fields, layout->content, &syntax::Field::name);
  const auto array = given.get<std::size_t>(layout->content);
  if (content == of.fields.end() || program[content->type.resolved.of].name != kCharArray ||
      !array || heap.objects.at(*array).of != kByteArray)
    return;
  const NamedValues bytes(heap.objects[*array].fields);
  const std::int64_t width = given.number(java::kCoder) == 0 ? 1 : 2,
                     capacity = bytes.number("length") / width;
  for (auto& [name, value] : fields)
    if (name == layout->content) value = heap.objects.size();
  if (has("capacity")) fields.emplace_back("capacity", capacity);
  heap.objects.push_back(
      decoded_chars(bytes, layout->size.empty() ? capacity : given.number(layout->size), width));
}

/// Calls `visit` with the index in each reference.
void each_reference(HeapLiteral& heap, const auto& visit) {
  const auto in = [&](HeapLiteral::Named& values) {
    for (auto& [name, value] : values)
      if (auto* index = std::get_if<std::size_t>(&value)) visit(*index);
  };
  in(heap.arguments);
  in(heap.statics);
  for (HeapLiteral::Object& object : heap.objects) in(object.fields);
}

/// The program may have no class for them.
void drop_unused_bytes(HeapLiteral& heap) {
  std::vector<bool> is_used(heap.objects.size());
  each_reference(heap, [&](std::size_t i) { is_used.at(i) = true; });
  std::vector<HeapLiteral::Object> kept;
  std::vector<std::size_t> indices;
  for (std::size_t i = 0; i < is_used.size(); ++i) {
    indices.push_back(kept.size());
    if (is_used[i] || heap.objects[i].of != kByteArray || (i == 0 && heap.has_this))
      kept.push_back(std::move(heap.objects[i]));
  }
  heap.objects = std::move(kept);
  each_reference(heap, [&](std::size_t& i) { i = indices[i]; });
}

}  // namespace

HeapLiteral with_modelled_strings(const syntax::Program& program, HeapLiteral heap) {
  if (!program.is_from_class_files()) return heap;
  for (std::size_t i = 0; i < heap.objects.size(); ++i) {
    const auto of = std::ranges::find(program.classes, heap.objects[i].of, &syntax::Class::name);
    if (of != program.classes.end()) convert_string(program, *of, heap, i);
  }
  drop_unused_bytes(heap);
  return heap;
}

}  // namespace heapsum::report
