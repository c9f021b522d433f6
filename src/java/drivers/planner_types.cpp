// SPDX-License-Identifier: Apache-2.0
// Writes the types of a script, and the casts that choose among overloads. Nothing here changes the code of a driver.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/signatures.hpp>

#include "planner.hpp"

namespace heapsum::drivers {

namespace {

/// The class overrides the method with other parameter types, as `compareTo(C)` does that of a Comparable<C>.
bool is_bridged(const classfile::ClassFile& c, const classfile::Method& inherited) {
  const classfile::Method* own =
      declared_method(c, std::string(inherited.name).append(inherited.descriptor));
  return own != nullptr && own->flags.is_bridge() && !is_visibility_bridge(c, *own);
}

/// Returns null for a top-level class.
const classfile::InnerClass* nesting_of(const classfile::ClassFile& c) {
  const auto at = std::ranges::find(c.inner_classes, c.name, &classfile::InnerClass::inner);
  return at == c.inner_classes.end() ? nullptr : &*at;
}

}  // namespace

std::string Planner::written(const std::string& internal_name) {
  // A name may have a dollar of its own, so only the class file tells whether the class is nested.
  const classfile::ClassFile* c = api_.find(internal_name);
  const classfile::InnerClass* nested = c == nullptr ? nullptr : nesting_of(*c);
  if (nested != nullptr && nested->outer && nested->name &&
      nested->outer->size() < internal_name.size())
    return fmt::format("{}.{}", written(std::string(*nested->outer)), *nested->name);
  const std::string package = package_of(internal_name);
  const std::string simple = internal_name.substr(package.empty() ? 0 : package.size() + 1);
  const bool is_imported =
      package == package_ ||
      (package == "java/lang" &&
       api_.find(package_.empty() ? simple : package_ + "/" + simple) == nullptr);
  std::string java = is_imported ? simple : classfile::java_name(internal_name);
  if (c == nullptr || nested != nullptr) std::ranges::replace(java, '$', '.');
  return java;
}

std::vector<ValueType> Planner::type_variables(const std::string& internal_name) {
  const classfile::ClassFile* c = wish_.has_type_arguments ? api_.find(internal_name) : nullptr;
  if (c == nullptr) return {};
  std::vector<ValueType> all;
  classfile::Signatures signature(c->signature.value_or(""));
  for (const auto& [name, bound] : signature.variables())
    all.push_back({.name = bound.is_variable || bound.is_open ? ValueType{}.name : bound.name,
                   .is_variable = true});
  return all;
}

/// A type variable stands for the class of the values that the planner gives it.
std::string Planner::written(const ValueType& type, unsigned depth) {
  std::string name = type.name;
  if (wish_.has_type_arguments && type.is_variable)
    name = name == classfile::kObject ? "java/lang/Integer" : instantiated(type).name;
  std::string java =
      type.is_primitive ? java_name(*classfile::parse_field_descriptor(name)) : written(name);
  std::vector<std::string> arguments;
  if (!type.is_primitive && depth > 0)
    for (const ValueType& bound : type_variables(name)) {
      const ValueType given = type.argument(arguments.size());
      arguments.push_back(written(
          given.is_variable && given.name == classfile::kObject && given.dimensions == 0 ? bound
                                                                                         : given,
          depth - 1));
    }
  if (!arguments.empty()) java += fmt::format("<{}>", fmt::join(arguments, ", "));
  for (unsigned n = 0; n < type.dimensions; ++n) java += "[]";
  return java;
}

std::vector<const classfile::Method*> Planner::overloads_of(const Member& callee) {
  const classfile::Method& m = *callee.method;
  std::vector<const classfile::Method*> all;
  for (const classfile::Klass* k : api_.hierarchy().above_of(std::string(callee.owner->name))) {
    if (k->file == nullptr || (m.name == "<init>" && k->file != callee.owner)) continue;
    for (const classfile::Method& other : k->file->methods)
      if (other.name == m.name && !other.flags.is_synthetic() &&
          other.type->parameters != m.type->parameters &&
          other.type->parameters.size() == m.type->parameters.size() &&
          !is_bridged(*callee.owner, other))
        all.push_back(&other);
  }
  return all;
}

/// An argument of exactly the parameter's type needs no cast, since no applicable overload is more specific for it. Nor does one
/// that no overload takes as another reference type: javac unboxes only if nothing else applies [jls, 15.12.2].
Expression Planner::with_needed_cast(const Member& callee, std::size_t n, const ValueType& type,
                                     Expression argument) {
  const classfile::Method& m = *callee.method;
  const classfile::FieldType& declared = m.type->parameters[n];
  const auto given = classfile::parse_field_descriptor(argument.descriptor);
  const bool is_null = argument.text == "null";
  if (!declared.is_reference() || !given || (!is_null && *given == declared)) return argument;
  const auto takes_it = [&](const classfile::Method* other) {
    const classfile::FieldType& rival = other->type->parameters[n];
    return rival.is_reference() && rival != declared &&
           (is_null || given->is_array() ||
            (!rival.is_array() && api_.hierarchy().is_below(std::string(given->class_name),
                                                            std::string(rival.class_name))));
  };
  const bool may_be_spread = is_null && m.flags.is_varargs() && n + 1 == m.type->parameters.size();
  if (!may_be_spread && std::ranges::none_of(overloads_of(callee), takes_it)) return argument;
  return cast(type, std::move(argument));
}

std::string Planner::argument_text(const classfile::MemberName& m, std::size_t n,
                                   const Expression& argument) {
  constexpr std::string_view kBoxing = "Integer.valueOf(";
  const std::string& text = argument.text;
  if (!wish_.has_type_arguments || !text.starts_with(kBoxing)) return text;
  const auto place = api_.hierarchy().method(m.owner, m.name, m.descriptor);
  const auto takes_number = [&](const classfile::Method* other) {
    return !other->type->parameters[n].is_reference();
  };
  if (!place ||
      std::ranges::any_of(overloads_of({place->owner->file, place->method}), takes_number))
    return text;
  return text.substr(kBoxing.size(), text.size() - kBoxing.size() - 1);
}

}  // namespace heapsum::drivers
