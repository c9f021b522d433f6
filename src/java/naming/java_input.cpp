// SPDX-License-Identifier: Apache-2.0
// A concrete input as Java: `s = "ab", list = [new Node], list.get(0).key = 7`, and the same as a picture.
#include <heapsum/report/describe.hpp>

#include <algorithm>
#include <deque>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/java/literal.hpp>
#include <heapsum/java/resolve.hpp>
#include <heapsum/naming/java_front_end.hpp>

#include <heapsum/report/describe/naming.hpp>

namespace heapsum::report {

namespace {

constexpr std::size_t kLongestInline = 16;  // elements of an array
constexpr std::size_t kDeepestInline = 4;   // arrays and collections in each other

class InputWalk {
 public:
  explicit InputWalk(const java::Scenario& scenario)
      : heap_(scenario.input), call_(scenario.call) {}

  JavaInput walk() && {
    if (call_.receiver) receiver();
    for (const auto& [name, type, value] : call_.arguments) {
      Shown shown = show(value, type, name, name);
      made_.assignments.emplace_back(name, shown.text);
      made_.picture.roots.push_back(std::move(shown.field));
    }
    if (heap_.statics)
      for (const java::Field& field : heap_.objects[*heap_.statics].fields)
        if (!is_default(field.value)) add(field, field.member.text, made_.picture.statics);
    for (; !pending_.empty(); pending_.pop_front()) expand(pending_.front());
    return std::move(made_);
  }

 private:
  /// A value as an expression, and as a line of a box.
  struct Shown {
    std::string text;
    FieldPicture field;
  };

  void receiver() {
    const java::Object& object = heap_.objects[0];
    const bool is_shared = object.held_in || object.as<java::Constant>() != nullptr;
    const auto constant = is_shared ? java::literal(object, java::Style::report) : std::nullopt;
    if (constant) made_.assignments.emplace_back("this", *constant);
    made_.picture.roots.push_back(
        {"this", call_.receiver->type, FieldKind::reference, {{"", "this", add_box(0, "this")}}});
    if (!constant) pending_.push_back(0);
  }

  /// Shows a field, or what the calls of a method return.
  void add(const java::Field& field, const std::string& path, std::vector<FieldPicture>& lines) {
    if (field.member.role != JavaField::Role::results) {
      Shown shown = show(field.value, field.type, path, field.member.text);
      if (!is_default(field.value)) made_.assignments.emplace_back(path, shown.text);
      return lines.push_back(std::move(shown.field));
    }
    std::size_t n = 0;
    for (const java::Field* result : heap_.results(field.value)) {
      const std::string call = name_of_call(++n, path);
      Shown shown = show(result->value, result->type, call, name_of_call(n, field.member.text));
      made_.assignments.emplace_back(call, shown.text);
      lines.push_back(std::move(shown.field));
    }
  }

  /// Shows the fields of an object, or the elements of an array that is too long for one expression.
  void expand(std::size_t object) {
    const std::string name = names_.at(object);
    std::vector<FieldPicture> lines;
    for (const java::Field& field : heap_.objects[object].fields)
      add(field, name + "." + field.member.text, lines);
    if (const auto* array = heap_.objects[object].as<java::Array>()) {
      lines.push_back(length_line(*array));
      for (std::size_t i = 0; i < array->elements.size(); ++i) {
        if (array->elements.size() >= kLongestInline && is_default(array->elements[i])) continue;
        const std::string index = fmt::format("[{}]", i);
        add({{.text = index}, array->element_type, array->elements[i]}, name + index, lines);
      }
    }
    lines_of(object) = std::move(lines);
  }

  static FieldPicture length_line(const java::Array& array) {
    return {"length", "int", FieldKind::number, {{"", std::to_string(array.elements.size()), {}}}};
  }

  /// `path` names the value in the input, and `label` in its holder.
  Shown show(const java::Value& value, const std::string& type, const std::string& path,
             const std::string& label) {
    if (const auto* primitive = std::get_if<java::Primitive>(&value)) {
      const std::string text = java::literal(*primitive, java::Style::report);
      const bool is_truth = primitive->kind == classfile::TypeKind::boolean;
      return {text,
              {label, type, is_truth ? FieldKind::truth : FieldKind::number, {{"", text, {}}}}};
    }
    const auto* reference = std::get_if<java::Reference>(&value);
    std::string text = reference != nullptr ? object_text(reference->object, path) : "null";
    Case one{"", text, std::nullopt};
    if (reference != nullptr && boxes_.contains(reference->object))
      one = {"", names_.at(reference->object), boxes_.at(reference->object)};
    return {std::move(text), {label, type, FieldKind::reference, {std::move(one)}}};
  }

  std::string object_text(std::size_t object, const std::string& path) {
    if (const auto known = names_.find(object); known != names_.end()) return known->second;
    const java::Object& held = heap_.objects[object];
    if (const auto text = java::literal(held, java::Style::report)) {
      if (!held.held_in && held.has_own_identity()) names_.emplace(object, path);
      return *text;
    }
    add_box(object, path);
    if (const auto* array = held.as<java::Array>()) return array_text(object, *array, held.type);
    if (const auto* all = held.as<java::Collection>(); all != nullptr && is_inline(*all))
      return collection_text(object, *all);
    pending_.push_back(object);
    return "new " + held.type;
  }

  [[nodiscard]] bool is_inline(const java::Collection& all) const {
    return depth_ < kDeepestInline && all.is_complete && is_default(all.comparator) &&
           all.kind != java::Layout::Kind::optional;
  }

  std::size_t add_box(std::size_t object, const std::string& path) {
    names_.emplace(object, path);
    boxes_.emplace(object, made_.picture.objects.size());
    made_.picture.objects.push_back({path, heap_.objects[object].type, true, "", {}});
    return boxes_.at(object);
  }

  std::vector<FieldPicture>& lines_of(std::size_t object) {
    return made_.picture.objects[boxes_.at(object)].fields;
  }

  /// Shows an element, and adds it to the box of its array or collection.
  std::string inline_element(std::size_t in, const java::Value& value, const std::string& suffix,
                             const std::string& label) {
    const auto* array = heap_.objects[in].as<java::Array>();
    ++depth_;
    Shown shown = show(value, array != nullptr ? array->element_type : "Object",
                       names_.at(in) + suffix, label);
    --depth_;
    lines_of(in).push_back(std::move(shown.field));
    return std::move(shown.text);
  }

  std::string array_text(std::size_t object, const java::Array& array, std::string type) {
    const std::size_t length = array.elements.size();
    if (length > kLongestInline || depth_ >= kDeepestInline ||
        std::ranges::all_of(array.elements, java::is_default)) {
      pending_.push_back(object);
      return "new " + type.insert(type.find('[') + 1, std::to_string(length));
    }
    lines_of(object).push_back(length_line(array));
    std::vector<std::string> elements;
    for (std::size_t i = 0; i < length; ++i) {
      const std::string index = fmt::format("[{}]", i);
      elements.push_back(inline_element(object, array.elements[i], index, index));
    }
    return fmt::format("new {}{{{}}}", type, fmt::join(elements, ", "));
  }

  std::string entry_text(std::size_t map, const java::Collection& all, std::size_t n) {
    const std::string key_label = fmt::format("key[{}]", n);
    const std::string key = inline_element(map, all.elements[n], "." + key_label, key_label);
    const Case shown_key = lines_of(map).back().cases.front();
    if (!shown_key.object) lines_of(map).pop_back();
    const std::string label = shown_key.object ? fmt::format("value[{}]", n) : "[" + key + "]";
    return key + "=" + inline_element(map, all.values[n], ".get(" + shown_key.value + ")", label);
  }

  std::string collection_text(std::size_t object, const java::Collection& all) {
    std::vector<std::string> parts;
    if (all.kind == java::Layout::Kind::map) {
      for (std::size_t n = 0; n < all.elements.size(); ++n)
        parts.push_back(entry_text(object, all, n));
      return fmt::format("{{{}}}", fmt::join(parts, ", "));
    }
    for (std::size_t n = 0; n < all.elements.size(); ++n) {
      const std::string index = fmt::format("[{}]", n);
      const bool is_list = all.kind == java::Layout::Kind::list;
      parts.push_back(inline_element(object, all.elements[n],
                                     is_list ? fmt::format(".get({})", n) : index, index));
    }
    return fmt::format("[{}]", fmt::join(parts, ", "));
  }

  const java::Heap& heap_;
  const java::Call& call_;
  JavaInput made_{};
  std::map<std::size_t, std::string> names_{};  // by object: its first access path
  std::map<std::size_t, std::size_t> boxes_{};  // by object: its index in the picture
  std::deque<std::size_t> pending_{};
  std::size_t depth_ = 0;
};

}  // namespace

HeapLiteral JavaFrontEnd::described(const semantics::InputHeap& input) const {
  HeapLiteral literal = describe(program(), input);
  literal.java = InputWalk(java::scenario_of(view(), input)).walk();
  return literal;
}

}  // namespace heapsum::report
