// SPDX-License-Identifier: Apache-2.0
// A concrete input as Java: `s = "ab", list = [new Node], list.get(0).key = 7`, and the same as a picture.
#include <heapsum/report/describe.hpp>

#include <algorithm>
#include <bit>
#include <deque>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/base/float_text.hpp>

#include "describe/float_literal.hpp"
#include "describe/naming.hpp"
#include "java_constant.hpp"
#include "java_names.hpp"
#include "java_values.hpp"

namespace heapsum::report {

namespace {

using semantics::InputHeap;
using semantics::InputValue;
using semantics::ObjectIndex;
using syntax::FieldSlot;

constexpr std::size_t kLongestInline = 16;  // elements of an array
constexpr std::size_t kDeepestInline = 4;   // arrays and collections in each other

KnownHeap known_heap(const InputHeap& input) {
  const auto cell = [&input](HeapSlot at) -> HeapCell {
    const std::vector<InputValue>& fields = input.objects[at.object].fields;
    if (at.slot.index() >= fields.size()) return {};
    const InputValue& value = fields[at.slot.index()];
    if (const auto* object = std::get_if<ObjectIndex>(&value))
      return {HeapCell::Kind::object, object->index()};
    if (const auto* number = std::get_if<std::int64_t>(&value))
      return {HeapCell::Kind::number, 0, *number};
    return {std::holds_alternative<bool>(value) ? HeapCell::Kind::unknown : HeapCell::Kind::null};
  };
  return {[&input](std::size_t object) { return input.objects[object].of; }, cell};
}

bool is_zero(const InputValue& value) {
  return std::holds_alternative<semantics::NullValue>(value) || value == InputValue(false) ||
         value == InputValue(std::int64_t{0});
}

std::string primitive_text(const InputValue& value, syntax::Type type) {
  if (const auto* truth = std::get_if<bool>(&value)) return *truth ? "true" : "false";
  const auto* number = std::get_if<std::int64_t>(&value);
  if (number == nullptr) return "null";
  if (type.is_floating())
    return float_text(std::bit_cast<std::int64_t>(shortest_double(*number, type)),
                      FloatFormat::double_);
  if (type.kind == syntax::Type::Kind::character)
    return char_literal(static_cast<char16_t>(*number));
  return std::to_string(*number);
}

class InputWalk {
 public:
  InputWalk(const JavaView& java, const InputHeap& input)
      : java_(java), program_(java.program()), input_(input), values_(java, known_heap(input)) {}

  JavaInput walk() && {
    if (program_.has_this()) receiver();
    const auto& parameters = program_[program_.entry].parameters;
    for (std::size_t i = 0; i < input_.arguments.size(); ++i) {
      const std::string name = java_variable(parameters[i].name);
      Shown shown = show({input_.arguments[i], parameters[i].type.resolved}, name, name);
      made_.assignments.emplace_back(name, shown.text);
      made_.picture.roots.push_back(std::move(shown.field));
    }
    if (program_.statics) statics(program_.has_this() ? 1 : 0);
    for (; !pending_.empty(); pending_.pop_front()) expand(pending_.front());
    return std::move(made_);
  }

 private:
  struct Typed {
    InputValue value;
    syntax::Type type;
  };
  /// A value as an expression, and as a line of a box.
  struct Shown {
    std::string text;
    FieldPicture field;
  };

  [[nodiscard]] Typed at(HeapSlot slot) const {
    const InputHeap::Object& object = input_.objects[slot.object];
    return {object.fields[slot.slot.index()],
            syntax::field(program_, object.of, slot.slot).type.resolved};
  }

  void receiver() {
    const std::string constant = shared_name(0);
    if (!constant.empty()) made_.assignments.emplace_back("this", constant);
    made_.picture.roots.push_back({"this",
                                   java_.type(program_.entry_owner),
                                   FieldKind::reference,
                                   {{"", "this", add_box(0, "this")}}});
    if (constant.empty()) pending_.push_back(0);
  }

  void statics(std::size_t holder) {
    for (std::size_t i = 0; i < input_.objects[holder].fields.size(); ++i) {
      const JavaField field = java_.field(input_.objects[holder].of, FieldSlot(i));
      const Typed held = at({holder, FieldSlot(i)});
      if (field.role == JavaField::Role::internal || is_zero(held.value)) continue;
      if (field.role == JavaField::Role::results) {
        results(held.value, field.text, field.text, made_.picture.statics);
        continue;
      }
      Shown shown = show(held, field.text, field.text);
      made_.assignments.emplace_back(field.text, shown.text);
      made_.picture.statics.push_back(std::move(shown.field));
    }
  }

  /// Shows what the calls of a method return, from the first on.
  void results(InputValue list, const std::string& method, const std::string& label,
               std::vector<FieldPicture>& lines) {
    for (std::size_t n = 1; std::holds_alternative<ObjectIndex>(list) && n <= input_.objects.size();
         ++n) {
      const std::size_t call = std::get<ObjectIndex>(list).index();
      const auto value = java_.slot(input_.objects[call].of, "value");
      const auto next = java_.slot(input_.objects[call].of, "next");
      if (!value) return;
      Shown shown = show(at({call, *value}), name_of_call(n, method), name_of_call(n, label));
      made_.assignments.emplace_back(name_of_call(n, method), shown.text);
      lines.push_back(std::move(shown.field));
      list = next ? at({call, *next}).value : semantics::NullValue{};
    }
  }

  /// Shows the fields of an object, or the elements of an array that is too long for one expression.
  void expand(std::size_t object) {
    const std::string name = names_.at(object);
    const InputHeap::Object& held = input_.objects[object];
    const bool is_array = syntax::is_array(program_, held.of);
    std::vector<FieldPicture> lines;
    for (std::size_t i = 0; i < held.fields.size(); ++i) {
      const JavaField field = java_.field(held.of, FieldSlot(i));
      const std::string path = name + (field.text.starts_with('[') ? "" : ".") + field.text;
      if (field.role == JavaField::Role::results) results(held.fields[i], path, field.text, lines);
      if (field.role != JavaField::Role::declared) continue;
      const bool is_length = is_array && i == 0;
      if (is_array && !is_length && held.fields.size() > kLongestInline && is_zero(held.fields[i]))
        continue;
      Shown shown = show(at({object, FieldSlot(i)}), path, field.text);
      if (!is_length && !is_zero(held.fields[i])) made_.assignments.emplace_back(path, shown.text);
      lines.push_back(std::move(shown.field));
    }
    made_.picture.objects[boxes_.at(object)].fields = std::move(lines);
  }

  /// `path` names the value in the input, and `label` in its holder.
  Shown show(const Typed& typed, const std::string& path, const std::string& label) {
    const FieldKind kind = typed.type.is_reference() ? FieldKind::reference
                           : typed.type.is_number()  ? FieldKind::number
                                                     : FieldKind::truth;
    const auto* object = std::get_if<ObjectIndex>(&typed.value);
    std::string text = object != nullptr ? object_text(object->index(), path)
                                         : primitive_text(typed.value, typed.type);
    Case one{"", text, std::nullopt};
    if (object != nullptr && boxes_.contains(object->index()))
      one = {"", names_.at(object->index()), boxes_.at(object->index())};
    return {std::move(text), {label, java_.type(typed.type), kind, {std::move(one)}}};
  }

  /// Returns the static field that holds the object, or nothing.
  [[nodiscard]] std::string shared_name(std::size_t object) const {
    const InputHeap::Object& held = input_.objects[object];
    if (syntax::is_array(program_, held.of)) return {};
    for (std::size_t i = 0; i < held.fields.size(); ++i)
      if (const JavaField field = java_.field(held.of, FieldSlot(i));
          field.role == JavaField::Role::stands_for && held.fields[i] == InputValue(true))
        return field.text;
    return java_.extends(held.of, "java/lang/Enum") ? values_.literal(object).value_or("") : "";
  }

  /// True if the program compares such objects by identity, and this one is not the JDK's shared one.
  [[nodiscard]] bool has_own_identity(std::size_t object) const {
    const InputHeap::Object& held = input_.objects[object];
    for (std::size_t i = 0; i < held.fields.size(); ++i)
      if (java_.field(held.of, FieldSlot(i)).role == JavaField::Role::pooled)
        return held.fields[i] == InputValue(false);
    return false;
  }

  [[nodiscard]] std::optional<std::string> literal(std::size_t object) const {
    const auto number = values_.boxed(object);
    if (!number) return values_.literal(object);
    const Typed held = at(*number);
    return primitive_text(held.value, held.type);
  }

  std::string object_text(std::size_t object, const std::string& path) {
    if (const auto known = names_.find(object); known != names_.end()) return known->second;
    if (std::string shared = shared_name(object); !shared.empty()) return shared;
    const syntax::ClassId of = input_.objects[object].of;
    const std::string type = java_.type(of);
    if (const auto text = literal(object)) {
      if (!has_own_identity(object)) return *text;
      names_.emplace(object, path);
      return fmt::format("new {}({})", type, *text);
    }
    if (const auto text = values_.built_string(object)) {
      names_.emplace(object, path);
      return fmt::format("new {}({})", type, *text);
    }
    add_box(object, path);
    if (syntax::is_array(program_, of)) return array_text(object, type);
    if (const auto all = depth_ < kDeepestInline ? values_.collection(object) : std::nullopt)
      return collection_text(object, *all);
    pending_.push_back(object);
    return "new " + type;
  }

  std::size_t add_box(std::size_t object, const std::string& path) {
    names_.emplace(object, path);
    boxes_.emplace(object, made_.picture.objects.size());
    made_.picture.objects.push_back({path, java_.type(input_.objects[object].of), true, "", {}});
    return boxes_.at(object);
  }

  /// Shows an element, and adds it to the box of its array or collection.
  std::string inline_element(std::size_t in, HeapSlot slot, const std::string& suffix,
                             const std::string& label) {
    ++depth_;
    Shown shown = show(at(slot), names_.at(in) + suffix, label);
    --depth_;
    made_.picture.objects[boxes_.at(in)].fields.push_back(std::move(shown.field));
    return std::move(shown.text);
  }

  std::string array_text(std::size_t array, std::string type) {
    const std::vector<InputValue>& slots = input_.objects[array].fields;
    const std::size_t length = slots.size() - 1;
    if (length > kLongestInline || depth_ >= kDeepestInline ||
        std::all_of(slots.begin() + 1, slots.end(), is_zero)) {
      pending_.push_back(array);
      return "new " + type.insert(type.find('[') + 1, std::to_string(length));
    }
    inline_element(array, {array, syntax::kLength}, ".length", "length");
    std::vector<std::string> elements;
    for (std::size_t i = 0; i < length; ++i) {
      const std::string index = fmt::format("[{}]", i);
      elements.push_back(inline_element(array, {array, syntax::element_slot(i)}, index, index));
    }
    return fmt::format("new {}{{{}}}", type, fmt::join(elements, ", "));
  }

  std::string entry_text(std::size_t map, const JavaCollection& all, std::size_t n) {
    const std::string key_label = fmt::format("key[{}]", n);
    const std::string key = inline_element(map, all.elements[2 * n], "." + key_label, key_label);
    std::vector<FieldPicture>& lines = made_.picture.objects[boxes_.at(map)].fields;
    const Case shown_key = lines.back().cases.front();
    if (!shown_key.object) lines.pop_back();
    const std::string label = shown_key.object ? fmt::format("value[{}]", n) : "[" + key + "]";
    return key + "=" +
           inline_element(map, all.elements[2 * n + 1], ".get(" + shown_key.value + ")", label);
  }

  std::string collection_text(std::size_t object, const JavaCollection& all) {
    std::vector<std::string> parts;
    if (all.kind == JavaCollection::Kind::map) {
      for (std::size_t n = 0; 2 * n < all.elements.size(); ++n)
        parts.push_back(entry_text(object, all, n));
      return fmt::format("{{{}}}", fmt::join(parts, ", "));
    }
    for (std::size_t n = 0; n < all.elements.size(); ++n) {
      const std::string index = fmt::format("[{}]", n);
      const bool is_list = all.kind == JavaCollection::Kind::list;
      parts.push_back(inline_element(object, all.elements[n],
                                     is_list ? fmt::format(".get({})", n) : index, index));
    }
    return fmt::format("[{}]", fmt::join(parts, ", "));
  }

  const JavaView& java_;
  const syntax::Program& program_;
  const InputHeap& input_;
  JavaValues values_;
  JavaInput made_{};
  std::map<std::size_t, std::string> names_{};  // by object: its first access path
  std::map<std::size_t, std::size_t> boxes_{};  // by object: its index in the picture
  std::deque<std::size_t> pending_{};
  std::size_t depth_ = 0;
};

}  // namespace

HeapLiteral describe(const DescribedPlaces& places, const InputHeap& input) {
  HeapLiteral literal = describe(places.program(), input);
  if (const JavaView* java = places.java()) literal.java = InputWalk(*java, input).walk();
  return literal;
}

}  // namespace heapsum::report
