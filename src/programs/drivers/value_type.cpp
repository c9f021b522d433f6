// SPDX-License-Identifier: Apache-2.0
#include "value_type.hpp"

#include <map>
#include <utility>

#include <heapsum/classfile/signatures.hpp>

namespace heapsum::programs {

namespace {

using TypeBounds = std::map<std::string, std::string>;  // of type variables: the class

void add_bounds(classfile::Signatures& signature, TypeBounds& into) {
  for (const auto& [name, bound] : signature.variables())
    into[name] = bound.is_variable || bound.is_open ? ValueType{}.name : bound.name;
}

TypeBounds bounds_in(const classfile::ClassFile& c) {
  TypeBounds all;
  classfile::Signatures signature(c.signature.value_or(""));
  add_bounds(signature, all);
  return all;
}

std::vector<ValueType> arguments_of(const classfile::GenericType& type, const TypeBounds& bounds) {
  std::vector<ValueType> all;
  for (const classfile::GenericType& argument : type.arguments) {
    ValueType& one = all.emplace_back();
    if (argument.is_variable) {
      if (const auto at = bounds.find(argument.name); at != bounds.end()) one.name = at->second;
    } else if (const auto letter = classfile::parse_field_descriptor(argument.name);
               letter && argument.dimensions > 0 && argument.name.size() == 1) {
      one = erased_type(*letter);
    } else if (!argument.name.empty()) {
      one.name = argument.name;
      one.arguments = arguments_of(argument, bounds);
    }
    one.dimensions = argument.dimensions;
  }
  return all;
}

}  // namespace

ValueType erased_type(const classfile::FieldType& type) {
  if (type.kind == classfile::TypeKind::reference)
    return {std::string(type.class_name), type.dimensions};
  return {classfile::java_name(classfile::FieldType{type.kind, 0, {}}), type.dimensions, true};
}

std::vector<ValueType> parameter_types(const classfile::ClassFile& c, const classfile::Method& m) {
  TypeBounds bounds = bounds_in(c);
  classfile::Signatures signature(m.signature.value_or(""));
  add_bounds(signature, bounds);
  std::vector<classfile::GenericType> generic;
  if (signature.skip('('))
    while (auto type = signature.next()) generic.push_back(*std::move(type));
  std::vector<ValueType> all;
  for (std::size_t i = 0; i < m.type->parameters.size(); ++i) {
    all.push_back(erased_type(m.type->parameters[i]));
    if (generic.size() == m.type->parameters.size())
      all.back().arguments = arguments_of(generic[i], bounds);
  }
  return all;
}

ValueType field_type(const classfile::ClassFile& c, const classfile::Field& f) {
  ValueType type = erased_type(f.type);
  if (const auto generic = classfile::Signatures(f.signature.value_or("")).whole())
    type.arguments = arguments_of(*generic, bounds_in(c));
  return type;
}

}  // namespace heapsum::programs
