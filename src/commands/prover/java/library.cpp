// SPDX-License-Identifier: Apache-2.0
#include "library.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/classfile/descriptor.hpp>
#include <heapsum/classfile/hierarchy.hpp>
#include <heapsum/lower/generated_names.hpp>
#include <heapsum/models/models.hpp>

namespace heapsum::prover {

namespace {

using syntax::ClassId;

std::string java_name_of(const syntax::Program& program, const lower::JavaNames& names,
                         ClassId of) {
  const auto at = names.classes.find(program[of].name);
  return at == names.classes.end() ? std::string() : at->second;
}

bool is_internal(std::string_view java_name) {
  return java_name.starts_with(models::kAbstractPackage);
}

bool is_inner(std::string_view java_name) { return java_name.contains('$'); }

}  // namespace

std::set<ClassId> library_classes(const syntax::Program& program, const lower::JavaNames& names) {
  std::set<ClassId> all;
  for (std::size_t i = 0; i < program.classes.size(); ++i)
    if (classfile::is_of_the_runtime(java_name_of(program, names, ClassId(i)))) all.emplace(i);
  return all;
}

Library::Library(Memory& m, const lower::JavaNames& names)
    : m_(m), t_(m.t), names_(names), models_(names.abstract_models.value()) {
  for (std::size_t i = 0; i < m.program.classes.size(); ++i) {
    const syntax::Class& c = m.program.classes[i];
    classes_.emplace(c.name, ClassId(i));
    if (c.kind != syntax::Class::Kind::family &&
        std::ranges::count(c.fields, lower::kOverridesModelField, &syntax::Field::name) > 0)
      overriding_ = m.objects.joined(overriding_, m.objects.subtypes(ClassId(i)));
  }
  m.on_new_field = [this](FieldId field, Column& column) { adapt(field, column); };
}

std::string Library::java_name(ClassId of) const { return java_name_of(m_.program, names_, of); }

bool Library::is_users(syntax::MethodId method) const {
  const std::string owner = java_name(m_.program[method].owner);
  return !owner.empty() && !classfile::is_of_the_runtime(owner);
}

std::optional<ClassId> Library::class_named(const std::string& lowered) const {
  const auto at = classes_.find(lowered);
  return at == classes_.end() ? std::nullopt : std::optional(at->second);
}

std::optional<ClassId> Library::java_class(std::string_view internal_name) const {
  for (const auto& [lowered, name] : names_.classes)
    if (name == internal_name) return class_named(lowered);
  return {};
}

std::optional<FieldId> Library::java_field(std::string_view owner, std::string_view name) const {
  const auto of = java_class(owner);
  for (std::size_t slot = 0; of && slot < m_.program[*of].fields.size(); ++slot) {
    const auto field =
        names_.fields.find({m_.program[*of].name, m_.program[*of].fields[slot].name});
    if (field != names_.fields.end() && field->second.name == name)
      return m_.field(*of, syntax::FieldSlot(slot));
  }
  return {};
}

Strings& Library::strings() {
  if (strings_) return *strings_;
  const auto string = java_class(classfile::kString);
  if (!string) throw GiveUp{"the program has no class String"};
  return strings_.emplace(m_, *string);
}

Library::Role Library::role_of(FieldId field) {
  const auto [at, is_new] = roles_.try_emplace(field, Role::plain);
  if (!is_new) return at->second;
  const std::string owner = java_name(field.of);
  const std::string& name = syntax::field(m_.program, field.of, field.slot).name;
  if (owner == classfile::kString && !lower::is_mark_of_string(name))
    return at->second = Role::representation;
  if (owner == classfile::kString && name == lower::kIsPooledField)
    return at->second = Role::is_pooled;
  if (is_internal(owner) && is_inner(owner)) return at->second = Role::of_inner_model;
  if (name == lower::kIsAllocatedField) return at->second = Role::is_allocated;
  if (name == lower::kDeclaredTypesField) return at->second = Role::declared_types;
  if (name == lower::kWithoutNullField) return at->second = Role::without_null;
  return Role::plain;
}

void Library::adapt(FieldId field, Column& column) {
  const syntax::Field& declared = syntax::field(m_.program, field.of, field.slot);
  const std::string owner = java_name(field.of);
  const bool is_of_model = is_internal(owner) || models::has_abstract_model(owner);
  const auto begins = [&](std::string_view word) { return declared.name.starts_with(word); };
  if (column.is_ghost) column.use = Column::Use::bookkeeping;
  if (classfile::is_of_the_runtime(owner) &&
      (begins("modCount") || begins("expected") || begins("layout")))
    column.use = Column::Use::counter;
  const syntax::Type type = declared.type.resolved;
  // The models assume this at each read. A loop's guesses need it before the first.
  if (is_of_model && !is_inner(owner) && (begins("count") || begins("size") || begins("length")))
    column.sort.range = kSizes;
  if (!is_of_model || is_inner(owner) || column.is_ghost || type.kind != syntax::Type::Kind::object)
    return;
  if (const std::string part = java_name(type.of); is_internal(part) && !is_inner(part))
    make_owned(field, column);
}

/// Each collection of the input has a part of its own. The class of a part tells which kind of field has it.
void Library::make_owned(FieldId field, Column& column) {
  const ClassId part = syntax::field(m_.program, field.of, field.slot).type.resolved.of;
  column.inputs = [kinds = m_.objects.kinds({{part, Source::input}})](Kinds) { return kinds; };
  column.sort.is_nonzero = true;
  column.on_input = [this, field](Term holder, Term value) {
    holders_.emplace(value, holder);
    t_.add_fact(value, {t_.equal(function("holder", {false, kLongs}, {value}), holder)});
    const Term declaring = function("declaring class", {false, kSizes}, {value});
    t_.add_fact(value, {t_.equal(declaring, t_.number(field.of.value))});
  };
}

/// The method of a stub never throws or writes, unlike the code that it stands for. A model takes a parameter of the type Object only as an element.
Refusal Library::refusal_of_call(syntax::MethodId method, std::span<const Value> values) {
  const syntax::Method& callee = m_.program[method];
  for (const lower::JavaNames::Stub& stub : names_.stubs)
    if (!stub.is_opaque && stub.bytes.empty() && stub.name == java_name(callee.owner))
      return {kTrue, "a call of an unknown " + classfile::java_name(stub.of)};
  if (overriding_ == Kinds{}) return {};
  if (!models::has_abstract_model(java_name(callee.owner))) return {};
  Term some = m_.objects.is_among(values[0], overriding_);
  for (std::size_t i = 0; i < callee.parameters.size(); ++i)
    if (callee.parameters[i].type.resolved.of != m_.program.object)
      some = t_.either(some, m_.objects.is_among(values[i + 1], overriding_));
  return {some, "a subclass that overrides a method of " + m_.program[callee.owner].name};
}

bool Library::has_elements_of(ClassId of) {
  const auto object = m_.program.object;
  return object && m_.objects.common(m_.objects.inputs({syntax::Type::Kind::object, *object}),
                                     m_.objects.subtypes(of)) != Kinds{};
}

/// A class without inputs would leave only null.
std::optional<ClassId> Library::declared_class(std::size_t number, std::size_t row) {
  const auto& [keys, values] = models_.declared.at(number - 1);
  const auto of = class_named(row == 0 ? keys : values);
  return of && has_elements_of(*of) ? of : std::nullopt;
}

/// Lowering assumes that an input fits its type argument. If the program has no class that fits, that would drop real inputs.
Refusal Library::refusal_of_test(syntax::MethodId in, Value object, ClassId of) {
  if (!lower::assumes_type_argument(m_.program[in].name) || has_elements_of(of)) return {};
  const Kinds inputs = m_.objects.only(object.kinds, Source::input);
  if (m_.objects.common(inputs, m_.objects.subtypes(of)) != Kinds{}) return {};
  return without_class(object, of);
}

Refusal Library::refusal_of_element(Value array, syntax::Type element) {
  if (!element.is_reference() || m_.objects.inputs(element) != Kinds{}) return {};
  return without_class(array, element.of);
}

Refusal Library::without_class(Value input, ClassId of) {
  return {m_.objects.is_among(input, m_.objects.only(input.kinds, Source::input)),
          fmt::format("an input of the type {}, which has no known class", m_.program[of].name)};
}

/// These facts are about the content at entry, so no write can make them false.
void Library::add_facts_of_element(std::size_t row, Term owner, Term element) {
  const Term collection = function("holder", {false, kLongs}, {owner});
  const Term is_null = t_.equal(element, kZero);
  const Term lacks_null = function("without null", kBool, {collection, t_.number(row)});
  t_.add_fact(element, {t_.implies(lacks_null, t_.no(is_null))});
  for (std::size_t n = 0; n < models_.declared.size(); ++n) {
    const auto of = declared_class(n + 1, row);
    if (!of) continue;
    const Term fits = t_.either(is_null, m_.objects.is_among(element, m_.objects.subtypes(*of)));
    const Term is_declared = function("declared", kBool, {collection, t_.number(n + 1)});
    t_.add_fact(element, {t_.implies(is_declared, fits)});
  }
}

Refusal Library::refusal(FieldId field, Value object) {
  const Role role = role_of(field);
  if (role == Role::representation) return {kTrue, "the representation of a string"};
  if (role != Role::of_inner_model) return {};
  return {m_.objects.is_among(object, m_.objects.only(object.kinds, Source::input)),
          "an iterator, entry or view of the input"};
}

std::optional<Value> Library::computed(FieldId field, Value object) {
  const Role role = role_of(field);
  if (role == Role::is_pooled) return Value{strings().is_pooled(object.term)};
  if (role != Role::is_allocated) return {};
  // Lowering asks this to exempt an object from what type arguments promise.
  const Kinds stored = m_.objects.recast(object.kinds, Source::stored, Source::input);
  const Term is_allocated = t_.less(object.term, kZero);
  return Value{t_.either(is_allocated, m_.objects.is_among(object, stored))};
}

void Library::note_write(State& s, FieldId field, Value object, Value value) {
  const Role role = role_of(field);
  if (role != Role::declared_types && role != Role::without_null) return;
  if (!t_.is_constant(value.term)) return;
  if (role == Role::declared_types) {
    declared_[object.term].insert(value.term);
    return m_.paths.assume(s, function("declared", kBool, {object.term, value.term}));
  }
  for (std::size_t row = 0; row < kRows; ++row)
    if ((t_[value.term].constant >> row & 1) != 0)
      m_.paths.assume(s, function("without null", kBool, {object.term, t_.number(row)}));
}

Value Library::as_stored(Value value) {
  if (value.kinds == Kinds{} || !m_.program.object) return value;
  const Kinds any = m_.objects.inputs({syntax::Type::Kind::object, *m_.program.object});
  if (m_.objects.only(value.kinds, Source::input) == any && !parameters_.contains(value.term))
    return value;
  const Kinds marked = m_.objects.recast(value.kinds, Source::input, Source::stored);
  return {value.term, m_.objects.joined(value.kinds, marked)};
}

}  // namespace heapsum::prover
