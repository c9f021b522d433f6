// SPDX-License-Identifier: Apache-2.0
#include "schema.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include <heapsum/classfile/descriptor.hpp>
#include <heapsum/lower/origins.hpp>

namespace heapsum::equiv {

namespace {

using syntax::ClassId;
using syntax::FieldSlot;

constexpr auto kShapes = std::to_array<std::pair<std::string_view, Shape>>({
    {"java/lang/Object", Shape::fields},
    {"java/lang/String", Shape::string},
    {"java/lang/Boolean", Shape::box},
    {"java/lang/Byte", Shape::box},
    {"java/lang/Short", Shape::box},
    {"java/lang/Character", Shape::box},
    {"java/lang/Integer", Shape::box},
    {"java/lang/Long", Shape::box},
    {"java/lang/Float", Shape::box},
    {"java/lang/Double", Shape::box},
    {"java/lang/StringBuilder", Shape::builder},
    {"java/lang/StringBuffer", Shape::builder},
    {"java/util/ArrayList", Shape::array_list},
    {"java/util/LinkedList", Shape::linked_list},
    {"java/util/ArrayDeque", Shape::array_deque},
    {"java/util/HashSet", Shape::set},
    {"java/util/LinkedHashSet", Shape::set},
    {"java/util/TreeSet", Shape::set},
    {"java/util/HashMap", Shape::hash_map},
    {"java/util/LinkedHashMap", Shape::linked_map},
    {"java/util/TreeMap", Shape::tree_map},
});

/// Ghost fields that no caller can observe. Any other ghost field is taken for the state of a model.
constexpr auto kBookkeeping = std::to_array<std::string_view>(
    {"bad-extent!", "counted!", "is-stale!", "keys!", "looked-at!", "made!", "made-by-program!",
     "made-here!", "next-interned!", "number!", "owner!", "places!", "shared!", "without-null!"});

}  // namespace

const ClassSchema& Schema::operator[](ClassId of) {
  const auto [at, is_new] = classes_.try_emplace(of);
  ClassSchema& schema = at->second;
  if (!is_new || syntax::is_array(program(), of)) return schema;
  if (java_ != nullptr) {
    const std::string name(java_->internal_name(of));
    schema.shape = shape_of(of);
    schema.doubt = doubt_of(of);
    schema.is_lambda = name.find(kLambdaMark) != std::string::npos;
  }
  for (std::size_t f = 0; f < program()[of].fields.size(); ++f) {
    if (!syntax::has_slot(program(), of, FieldSlot(f))) continue;
    auto field = java_ != nullptr ? of_java(of, FieldSlot(f)) : of_javalite(of, FieldSlot(f));
    if (field) schema.fields.push_back(*std::move(field));
  }
  return schema;
}

std::optional<FieldSlot> Schema::slot(ClassId of, std::string_view name) const {
  return java_->slot(of, name);
}

std::optional<ClassId> Schema::held(ClassId of, std::string_view name) const {
  const auto at = slot(of, name);
  if (!at) return {};
  const ClassId type = syntax::field(program(), of, *at).type.resolved.of;
  return syntax::is_array(program(), type) ? syntax::element_type(program(), type).of : type;
}

ClassId Schema::enum_of(ClassId of) const {
  while (java_->internal_name(program()[of].extends->resolved) != "java/lang/Enum")
    of = program()[of].extends->resolved;
  return of;
}

Shape Schema::shape_of(ClassId of) const {
  if (program()[of].is_made()) return Shape::fields;
  const std::string_view name = java_->internal_name(of);
  for (const auto& [known, shape] : kShapes)
    if (known == name) return shape;
  if (java_->extends(of, "java/lang/Enum") && slot(of, "ordinal")) return Shape::constant;
  return name.empty() || classfile::is_of_the_runtime(name) ? Shape::opaque : Shape::fields;
}

std::string Schema::doubt_of(ClassId of) const {
  const std::string name(java_->internal_name(of));
  if (pair_.java->has_changed_lambda(name))
    return fmt::format("a lambda of {} outlives the call, and its code may have changed",
                       classfile::java_name(name.substr(0, name.find(kLambdaMark))));
  if (pair_.java->reshaped.contains(name))
    return fmt::format("a new {} outlives the call, and the fields of that class differ",
                       classfile::java_name(name));
  // Values, collections and exceptions are not compared by the fields of the JDK.
  if (shape_of(of) > Shape::opaque || java_->extends(of, "java/lang/Throwable")) return {};
  for (const ClassId above : program()[of].is_a)
    if (const std::string_view model = java_->internal_name(above); lower::model_loses_state(model))
      return fmt::format("a new {} outlives the call, and its model does not keep all of its state",
                         classfile::java_name(model));
  return {};
}

bool Schema::is_ignored(const FieldName& field) const { return is_among(settings_.ignored, field); }

std::optional<ComparedField> Schema::of_javalite(ClassId of, FieldSlot slot) const {
  const std::string& name = program()[of].fields[slot.index()].name;
  if (of == program().statics) {
    const std::size_t dot = name.find('.');
    if (is_ignored({name.substr(0, dot), name.substr(dot + 1)})) return {};
    return ComparedField{slot, name};
  }
  if (is_ignored({program()[of].name, name})) return {};
  for (const ClassId above : program()[of].is_a)
    if (is_ignored({program()[above].name, name})) return {};
  return ComparedField{slot, "." + name};
}

std::optional<ComparedField> Schema::of_java(ClassId of, FieldSlot slot) const {
  using Role = report::JavaField::Role;
  const syntax::Field& lowered = program()[of].fields[slot.index()];
  const report::JavaField field = java_->field(of, slot);
  const FieldName name{field.owner, field.name};
  if (of == program().statics) {
    if (lowered.name.ends_with(".oldest") && field.role == Role::internal)
      return ComparedField{slot, "the printed output", true};
    // Arrays get their identity hashes in the order of this list.
    if (lowered.name.ends_with(".plain!"))
      return ComparedField{slot, "the identity hashes", true, true};
    if (field.role != Role::declared || !pair_.java->statics.contains(name) || is_ignored(name))
      return {};
    if (name == pair_.java->driven)
      return ComparedField{.slot = slot, .step = "this", .is_driven = true};
    return ComparedField{slot, field.text};
  }
  if (std::ranges::count(kBookkeeping, lowered.name) > 0) return {};
  if (lowered.name == "identity-hash") return ComparedField{slot, ".hashCode()", true, true};
  if (lowered.is_ghost || field.role == Role::internal)
    return ComparedField{slot, "." + lowered.name, true};
  if (field.role != Role::declared || pair_.java->uncompared.contains(name) || is_ignored(name))
    return {};
  return ComparedField{.slot = slot,
                       .step = "." + field.text,
                       .is_opaque = classfile::is_of_the_runtime(field.owner),
                       .is_hidden = pair_.java->hidden.contains(name)};
}

}  // namespace heapsum::equiv
