// SPDX-License-Identifier: Apache-2.0
#include "declared.hpp"

#include <algorithm>

namespace heapsum::assumptions {

namespace {

using Bounds = std::map<std::string, GenericType>;

// Bounds that refer to each other would otherwise unfold to a type of exponential size.
constexpr unsigned kDeepestBound = 3;

Bounds bounds_in(Hierarchy& hierarchy, const Klass& k) {
  Bounds all;
  for (std::size_t end = k.name.size(); end != std::string::npos && end > 0;
       end = k.name.rfind('$', end - 1))
    if (const classfile::ClassFile* file = hierarchy.find(k.name.substr(0, end)).file)
      for (auto& variable : classfile::Signatures(file->signature.value_or("")).variables())
        all.insert(std::move(variable));
  return all;
}

GenericType without_variables(GenericType type, const Bounds& bounds, unsigned depth = 0) {
  if (!type.is_variable && !type.is_open) {
    for (GenericType& argument : type.arguments)
      argument = without_variables(std::move(argument), bounds, depth);
    return type;
  }
  const auto bound = bounds.find(type.name);
  GenericType found{.name = std::string(kObject)};
  // Only a cast can tell these two bounds from Object, and a cast names its type itself.
  if (bound != bounds.end() && depth < kDeepestBound &&
      bound->second.name != "java/lang/Comparable" && bound->second.name != classfile::kEnum)
    found = without_variables(bound->second, bounds, depth + 1);
  found.dimensions += type.dimensions;
  found.is_bound = true;
  return found;
}

GenericType refined(GenericType plain, const std::optional<GenericType>& generic,
                    const Bounds& bounds) {
  const GenericType type = without_variables(generic.value_or(plain), bounds);
  if (type.name == plain.name) plain.arguments = type.arguments;
  return plain;
}

}  // namespace

GenericType erased(const classfile::FieldType& type) {
  const std::string descriptor = descriptor_of(type);
  return {.name = type.class_name.empty() ? descriptor.substr(type.dimensions)
                                          : std::string(type.class_name),
          .dimensions = type.dimensions};
}

GenericType source_type(Hierarchy& hierarchy, const FieldPlace& field) {
  if (!field.field->signature) return erased(field.field->type);
  return refined(erased(field.field->type), classfile::Signatures(*field.field->signature).whole(),
                 bounds_in(hierarchy, *field.owner));
}

GenericType source_type(Hierarchy& hierarchy, const MethodPlace& method, std::size_t parameter) {
  const auto& plain = method.method->type->parameters;
  classfile::Signatures text(method.method->signature.value_or(""));
  Bounds bounds = bounds_in(hierarchy, *method.owner);
  for (auto& [name, bound] : text.variables()) bounds.insert_or_assign(name, std::move(bound));
  std::vector<GenericType> all;
  if (text.skip('('))
    while (auto type = text.next()) all.push_back(*std::move(type));
  // The signature of a constructor omits the leading parameters that javac adds.
  const std::size_t from_end = plain.size() - parameter;
  if (from_end > all.size()) return erased(plain[parameter]);
  return refined(erased(plain[parameter]), all[all.size() - from_end], bounds);
}

GenericType source_supertype(Hierarchy& hierarchy, const Klass& k) {
  classfile::Signatures text(k.file->signature.value_or(""));
  text.variables();
  return refined({.name = k.super}, text.next(), bounds_in(hierarchy, k));
}

std::set<std::string> classes_in_arguments(const GenericType& type) {
  std::set<std::string> all;
  for (const GenericType& argument : type.arguments) {
    if (argument.name != kObject) all.insert(argument.name);
    all.merge(classes_in_arguments(argument));
  }
  return all;
}

bool is_generic(Hierarchy& hierarchy, const Klass& k) { return !bounds_in(hierarchy, k).empty(); }

}  // namespace heapsum::assumptions
