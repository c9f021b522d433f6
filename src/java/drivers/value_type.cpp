// SPDX-License-Identifier: Apache-2.0
#include "value_type.hpp"

#include <algorithm>

#include <utility>

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/signatures.hpp>

namespace heapsum::drivers {

namespace {

void add_bounds(classfile::Signatures& signature, TypeBindings& into) {
  for (const auto& [name, bound] : signature.variables())
    into[name] = {.name = bound.is_variable || bound.is_open ? ValueType{}.name : bound.name,
                  .is_variable = true};
}

TypeBindings bounds_in(const classfile::ClassFile& c, const TypeBindings& bindings) {
  TypeBindings all;
  classfile::Signatures signature(c.signature.value_or(""));
  add_bounds(signature, all);
  for (const auto& [name, type] : bindings)
    if (type.name != classfile::kObject) all[name] = type;
  return all;
}

ValueType resolved(const classfile::GenericType& type, const TypeBindings& bounds) {
  ValueType one{.is_variable = true};
  if (type.is_variable) {
    if (const auto at = bounds.find(type.name); at != bounds.end()) one = at->second;
  } else if (const auto letter = classfile::parse_field_descriptor(type.name);
             letter && type.dimensions > 0 && type.name.size() == 1) {
    one = erased_type(*letter);
  } else if (!type.name.empty()) {
    one = {type.name};
    for (const classfile::GenericType& argument : type.arguments)
      one.arguments.push_back(resolved(argument, bounds));
  }
  one.dimensions += type.dimensions;
  return one;
}

ValueType refined(const classfile::FieldType& erased, const classfile::GenericType& generic,
                  const TypeBindings& bounds) {
  ValueType type = resolved(generic, bounds);
  if (generic.is_variable && type.name != classfile::kObject) return type;
  ValueType plain = erased_type(erased);
  plain.arguments = std::move(type.arguments);
  plain.is_variable = generic.is_variable;
  return plain;
}

/// Returns the types of the parameters, and then that of the result if there is one.
std::vector<ValueType> types_of(const classfile::ClassFile& c, const classfile::Method& m,
                                const TypeBindings& bindings) {
  TypeBindings bounds = bounds_in(c, bindings);
  classfile::Signatures signature(m.signature.value_or(""));
  add_bounds(signature, bounds);
  std::vector<classfile::GenericType> generic;
  std::vector<classfile::FieldType> erased = m.type->parameters;
  if (m.type->returns) erased.push_back(*m.type->returns);
  for (signature.skip('('); generic.size() < erased.size();) {
    signature.skip(')');
    auto type = signature.next();
    if (!type) break;
    generic.push_back(*std::move(type));
  }
  std::vector<ValueType> all;
  all.reserve(erased.size());
  for (std::size_t i = 0; i < erased.size(); ++i)
    all.push_back(generic.size() == erased.size() ? refined(erased[i], generic[i], bounds)
                                                  : erased_type(erased[i]));
  return all;
}

}  // namespace

ValueType erased_type(const classfile::FieldType& type) {
  if (type.kind == classfile::TypeKind::reference)
    return {std::string(type.class_name), type.dimensions};
  return {classfile::descriptor_of({type.kind, 0, {}}), type.dimensions, true};
}

TypeBindings bindings_in(Api& api, const ValueType& type, const classfile::ClassFile& supertype) {
  if (!supertype.signature) return {};
  std::map<std::string, ValueType> known{{type.name, type}};
  for (const classfile::Klass* k : api.hierarchy().above_of(type.name)) {
    if (k->file == nullptr) continue;
    classfile::Signatures signature(k->file->signature.value_or(""));
    TypeBindings own;
    for (const auto& [name, bound] : signature.variables())
      own.emplace(name, known[k->name].argument(own.size()));
    if (k->file == &supertype) return own;
    own = bounds_in(*k->file, own);
    while (const auto above = signature.next()) known.emplace(above->name, resolved(*above, own));
  }
  return {};
}

bool contradicts(Api& api, const ValueType& given, const ValueType& wanted) {
  const classfile::ClassFile* of = wanted.arguments.empty() ? nullptr : api.find(wanted.name);
  if (of == nullptr) return false;
  const TypeBindings needed = bindings_in(api, wanted, *of);
  const auto is_class = [](const ValueType& t) { return !t.is_variable && t.dimensions == 0; };
  return std::ranges::any_of(bindings_in(api, given, *of), [&](const auto& binding) {
    const ValueType &has = binding.second, &needs = needed.at(binding.first);
    return is_class(has) && is_class(needs) && !api.hierarchy().is_below(has.name, needs.name) &&
           !api.hierarchy().is_below(needs.name, has.name);
  });
}

std::vector<ValueType> parameter_types(const classfile::ClassFile& c, const classfile::Method& m,
                                       const TypeBindings& bindings) {
  std::vector<ValueType> all = types_of(c, m, bindings);
  all.resize(m.type->parameters.size());
  return all;
}

ValueType result_type(const classfile::ClassFile& c, const classfile::Method& m,
                      const TypeBindings& bindings) {
  return types_of(c, m, bindings).back();
}

ValueType field_type(const classfile::ClassFile& c, const classfile::Field& f) {
  const auto generic = classfile::Signatures(f.signature.value_or("")).whole();
  return generic ? refined(f.type, *generic, bounds_in(c, {})) : erased_type(f.type);
}

}  // namespace heapsum::drivers
