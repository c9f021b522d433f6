// SPDX-License-Identifier: Apache-2.0
#include "java_outcome.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "collections/contents.hpp"

namespace heapsum::testgen {

using classfile::FieldType;
using classfile::TypeKind;

namespace {

/// Of floats, how far they may be off: not at all.
std::string delta(const FieldType& type) {
  if (type.is_reference()) return {};
  if (type.kind == TypeKind::float_) return ", 0.0f";
  return type.kind == TypeKind::double_ ? ", 0.0" : "";
}

}  // namespace

const java::Reference* driven_object(const java::Heap& heap, const java::Sequence& sequence) {
  const auto& [owner, name] = sequence.holder;
  const java::Field* holder = heap.objects[heap.statics.value()].field(name, owner);
  return holder == nullptr ? nullptr : object_of(holder->value);
}

/// Its fields mean something to who tests the class.
bool JavaOutcome::is_own(const std::string& of) const {
  return package_of(of) == package_of(scene_.names.entry_owner) ||
         !classfile::is_of_the_runtime(of);
}

/// Returns null for a field about which the test says nothing.
const classfile::Field* JavaOutcome::observed(const Member& m) const {
  const bool is_left_out =
      sequence_ != nullptr && sequence_->unobserved.contains({m.owner, m.name});
  return m.name.empty() || is_left_out ? nullptr : scene_.view.field(m);
}

void JavaOutcome::observe(const java::Sequence& sequence, const std::string& variable) {
  sequence_ = &sequence;
  driven_ = variable;
  const java::Reference* driven = driven_object(after_, sequence);
  if (driven == nullptr) return;
  expect_object(variable, scene_.type_of(sequence.of), driven->object);
}

void JavaOutcome::write(const std::string& call, const FieldType* type) {
  if (type == nullptr) {
    say(call + ";");
  } else if (!type->is_reference()) {
    expect(call, *type, result_);
  } else {
    say(fmt::format("{} result = {};", scene_.view.type(*type), call));
    expect("result", *type, result_);
  }
  write_heap();
}

void JavaOutcome::expect_distinct(const std::string& variable, std::size_t object) {
  const auto apart = [&](std::size_t other, const std::string& name) {
    if (after_.objects[other].of == after_.objects[object].of)
      say(fmt::format("assertNotSame({}, {});", name, variable));
  };
  for (const std::size_t i : input_.objects()) apart(i, input_.variable(i));
  for (const auto& [i, name] : made_) apart(i, name);
}

void JavaOutcome::write_heap() {
  for (const std::size_t i : input_.objects())
    fields_of(i, input_.variable(i), &before_.objects[i]);
  if (after_.statics) statics();
  for (std::size_t at = 0; at < waiting_.size(); ++at)
    fields_of(waiting_[at], made_.at(waiting_[at]), nullptr);
}

void JavaOutcome::expect(const std::string& expression, const FieldType& type,
                         const java::Value& value) {
  if (const auto* i = std::get_if<java::Reference>(&value))
    return expect_object(expression, type, i->object);
  if (std::holds_alternative<java::Null>(value))
    return say(fmt::format("assertNull({});", expression));
  if (type.kind == TypeKind::boolean)
    return say(
        fmt::format("{}({});", is_default(value) ? "assertFalse" : "assertTrue", expression));
  say(fmt::format("assertEquals({}, {}{});", java_literal(value, type), expression, delta(type)));
}

void JavaOutcome::expect_object(const std::string& expression, const FieldType& type,
                                std::size_t object) {
  const auto& known = input_.objects();
  if (std::ranges::find(known, object) != known.end())
    return say(fmt::format("assertSame({}, {});", input_.variable(object), expression));
  if (const auto at = made_.find(object); at != made_.end())
    return say(fmt::format("assertSame({}, {});", at->second, expression));
  const Object& o = after_.objects[object];
  if (o.of.empty() || o.of == "java/lang/Object")
    return say(fmt::format("assertNotNull({});", expression));
  if (expect_atom(expression, o)) return;
  const FieldType& own = scene_.type_of(o.of);
  if (!scene_.view.can_say(own) ||
      (!own.is_array() && !is_own(o.of) && !contents_of(scene_, after_, o)))
    return say(fmt::format("assertEquals(\"{}\", ((Object) {}).getClass().getName());",
                           classfile::java_name(o.of), expression));
  const std::string wanted = scene_.view.type(own);
  const std::string cast = scene_.view.type(type) == wanted ? "" : fmt::format("({}) ", wanted);
  const bool has_one = (expression == "result" || expression == driven_) && cast.empty();
  const std::string variable = has_one ? expression : input_.fresh("made");
  if (!has_one) say(fmt::format("{} {} = {}{};", wanted, variable, cast, expression));
  if (!own.is_array() && !cast.empty())
    say(fmt::format("assertEquals({}.class, {}.getClass());", wanted, variable));
  if (is_full_) expect_distinct(variable, object);
  made_[object] = variable;
  waiting_.push_back(object);
}

bool JavaOutcome::expect_atom(const std::string& expression, const Object& o) {
  if (!scene_.is_value(o)) return false;
  if (o.as<java::Constant>() == nullptr) {
    const auto* string = o.as<java::String>();
    say(fmt::format(
        "assertEquals({}, {});",
        string != nullptr ? java::literal(string->units, java::Style::test) : box_literal(o),
        expression));
    return true;
  }
  const auto name = scene_.view.name(scene_.view.enum_of(o.of));
  const auto constant = scene_.constant_name(o);
  if (!constant || !name) return false;
  say(fmt::format("assertSame({}.{}, {});", *name, *constant, expression));
  return true;
}

std::string JavaOutcome::read(const std::string& holder, const Object& o, const Member& m,
                              const FieldType& type) {
  const bool is_seen = scene_.view.can_say(scene_.type_of(o));
  if (is_seen && scene_.view.can_read(m) && scene_.is_visible(o, m))
    return fmt::format("{}.{}", scene_.as_declaring(holder, o, m), m.name);
  if (const auto getter = scene_.view.getter(m); is_seen && getter)
    return fmt::format("{}.{}()", scene_.as_declaring(holder, o, m), *getter);
  scene_.uses_reflection = true;
  return fmt::format("({}) {}.get({}, {}, \"{}\")", scene_.view.type(type), scene_.view.helper(),
                     holder, scene_.class_literal(m.owner), m.name);
}

/// What changed, and what is not null, false or 0.
void JavaOutcome::fields_of(std::size_t object, const std::string& variable, const Object* before) {
  const Object& after = after_.objects[object];
  if (after.as<java::Array>() != nullptr) return elements_of(after, variable, before);
  if (scene_.is_value(after) || contents(after, variable) || !is_own(after.of)) return;
  for (std::size_t f = 0; f < after.fields.size(); ++f) {
    const Member m = member_of(after.fields[f].member);
    const classfile::Field* field = observed(m);
    const bool is_dull = is_default(after.fields[f].value) &&
                         (before == nullptr || is_default(before->fields[f].value));
    if (field == nullptr || (is_dull && !is_full_)) continue;
    expect(read(variable, after, m, field->type), field->type, after.fields[f].value);
  }
}

void JavaOutcome::elements_of(const Object& after, const std::string& variable,
                              const Object* before) {
  const FieldType element = scene_.element_of(after);
  const std::vector<java::Value>& elements = after.as<java::Array>()->elements;
  if (!element.is_reference()) {
    std::vector<std::string> values;
    for (std::size_t i = 0; i < elements.size(); ++i)
      values.push_back(java_literal(elements[i], element));
    const std::string type = scene_.view.type(element);
    return say(fmt::format("assertArrayEquals(new {}[] {{{}}}, {}{});", type,
                           fmt::join(values, ", "), variable, delta(element)));
  }
  if (before == nullptr)
    say(fmt::format("assertEquals({}, {}.length);", elements.size(), variable));
  for (std::size_t i = 0; i < elements.size(); ++i)
    if (is_full_ || before == nullptr || !is_default(elements[i]) ||
        !is_default(before->as<java::Array>()->elements[i]))
      expect(fmt::format("{}[{}]", variable, i), element, elements[i]);
}

void JavaOutcome::statics() {
  const std::size_t at = *after_.statics;
  const Object &before = before_.objects[at], &after = after_.objects[at];
  for (std::size_t f = 0; f < after.fields.size(); ++f) {
    if (after.fields[f].member.role == java::JavaField::Role::initial_value)
      continue;  // it is what the field held at the start
    const Member m = member_of(after.fields[f].member);
    const classfile::Field* field = observed(m);
    const bool is_dull = !is_full_ && after.fields[f].value == before.fields[f].value &&
                         is_default(after.fields[f].value);
    if (field == nullptr || is_dull || field->flags.is_final() || field->flags.is_synthetic() ||
        !is_own(m.owner))
      continue;
    const bool can_read = scene_.view.can_read(m);
    if (!can_read) scene_.uses_reflection = true;
    expect(can_read ? fmt::format("{}.{}", *scene_.view.name(m.owner), m.name)
                    : fmt::format("({}) {}.get(null, {}, \"{}\")", scene_.view.type(field->type),
                                  scene_.view.helper(), scene_.class_literal(m.owner), m.name),
           field->type, after.fields[f].value);
  }
}

}  // namespace heapsum::testgen
