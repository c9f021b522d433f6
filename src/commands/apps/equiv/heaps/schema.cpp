// SPDX-License-Identifier: Apache-2.0
#include "schema.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/classfile/descriptor.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/lower/origins.hpp>

namespace heapsum::equiv {

namespace {

using syntax::ClassId;
using syntax::FieldSlot;

struct ValueBased {
  std::string_view of;
  std::ptrdiff_t fields;  // a program has only those that it uses
};
constexpr auto kValueBased = std::to_array<ValueBased>({{"java/time/Duration", 2},
                                                        {"java/time/Instant", 2},
                                                        {"java/time/LocalDate", 3},
                                                        {"java/time/LocalDateTime", 2},
                                                        {"java/time/LocalTime", 4},
                                                        {"java/time/MonthDay", 2},
                                                        {"java/time/Period", 3},
                                                        {"java/time/Year", 1},
                                                        {"java/time/YearMonth", 2},
                                                        {"java/util/Optional", 1},
                                                        {"java/util/OptionalDouble", 2},
                                                        {"java/util/OptionalInt", 2},
                                                        {"java/util/OptionalLong", 2}});

Shape shape_for(const java::Layout& layout) {
  using enum java::Layout::Kind;
  switch (layout.kind) {
    case string: return Shape::string;
    case box: return Shape::box;
    case constant: return Shape::constant;
    case builder: return Shape::builder;
    case class_object:
    case optional: return Shape::opaque;
    case list:
    case queue:
    case set:
    case map: break;
  }
  return Shape::collection;
}

}  // namespace

const ClassSchema& Schema::operator[](ClassId of) {
  const auto [at, is_new] = classes_.try_emplace(of);
  ClassSchema& schema = at->second;
  if (!is_new || syntax::is_array(program(), of)) return schema;
  if (java_ != nullptr) {
    const std::string name(java_->internal_name(of));
    schema.shape = shape_of(of);
    if (schema.shape > Shape::opaque) schema.layout = java_->layout(of);
    schema.doubt = doubt_of(of);
    schema.is_lambda = !lower::host_of_lambda(name).empty();
    if (pair_.java->lambdas.contains(name)) schema.lambda = &pair_.java->lambdas.at(name);
  }
  for (std::size_t f = 0; f < program()[of].fields.size(); ++f) {
    if (!syntax::has_slot(program(), of, FieldSlot(f))) continue;
    auto field = java_ != nullptr ? of_java(of, FieldSlot(f)) : of_javalite(of, FieldSlot(f));
    if (field) schema.fields.push_back(*std::move(field));
  }
  if (java_ != nullptr) {
    const auto* row = std::ranges::find(kValueBased, java_->internal_name(of), &ValueBased::of);
    schema.is_value_based =
        row != std::end(kValueBased) &&
        std::ranges::count_if(schema.fields, [&](const ComparedField& f) {
          return java_->field(of, f.slot).role == report::JavaField::Role::declared;
        }) == row->fields;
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
  if (name == "java/lang/Object") return Shape::fields;
  if (const java::Layout* layout = java_->layout(of))
    if (layout->kind != java::Layout::Kind::constant || slot(of, layout->content))
      return shape_for(*layout);
  return name.empty() || classfile::is_of_the_runtime(name) ? Shape::opaque : Shape::fields;
}

std::string Schema::doubt_of(ClassId of) const {
  const std::string name(java_->internal_name(of));
  if (pair_.java->lambdas.contains(name) && pair_.java->lambdas.at(name).may_differ)
    return fmt::format("a lambda of {} outlives the call, and its code may have changed",
                       classfile::java_name(lower::host_of_lambda(name)));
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
  using FieldRole = lower::FieldOrigin::Role;
  const FieldRole origin = lower::origin_of(program(), java_->names(), of, slot).role;
  const syntax::Field& lowered = program()[of].fields[slot.index()];
  const report::JavaField field = java_->field(of, slot);
  const FieldName name{field.owner, field.name};
  if (of == program().statics) {
    if (origin == FieldRole::output) return ComparedField{slot, "the printed output", true};
    if (lower::is_interrupt_flag(lowered.name))
      return ComparedField{slot, "the interrupt flag", true};
    if (origin == FieldRole::hash_order)
      return ComparedField{slot, "the identity hashes", true, true};
    if (field.role != Role::declared || !pair_.java->statics.contains(name) || is_ignored(name))
      return {};
    if (name == pair_.java->driven)
      return ComparedField{.slot = slot, .step = "this", .is_driven = true};
    return ComparedField{slot, field.text};
  }
  if (origin == FieldRole::bookkeeping || origin == FieldRole::pooled) return {};
  if (origin == FieldRole::identity_hash) return ComparedField{slot, ".hashCode()", true, true};
  if (lowered.is_ghost || field.role == Role::internal)
    return ComparedField{slot, "." + lowered.name, true};
  if (field.role != Role::declared || pair_.java->uncompared.contains(name) || is_ignored(name))
    return {};
  return ComparedField{.slot = slot,
                       .step = "." + field.text,
                       .is_opaque = classfile::is_of_the_runtime(field.owner),
                       .is_hidden = pair_.java->hidden.contains(name),
                       .private_to = pair_.java->reconstructed.contains(name) ? field.owner : ""};
}

}  // namespace heapsum::equiv
