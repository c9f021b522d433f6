// SPDX-License-Identifier: Apache-2.0
#include "members.hpp"

#include <algorithm>

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::drivers {

namespace {

bool is_getter_of(const classfile::ClassFile& c, const classfile::Method& m,
                  const classfile::Field& f) {
  if (!m.code || m.flags.is_static() || !m.type->parameters.empty() || m.type->returns != f.type)
    return false;
  const auto& code = m.code->instructions;
  return code.size() == 3 && code[1].opcode == classfile::Opcode::getfield &&
         field_of(c, code[1]).name == f.name;
}

bool fits(Api& api, const ValueType& value, const ValueType& operand) {
  if (value.dimensions > 0 || operand.dimensions > 0)
    return value.is_primitive && value.descriptor() == operand.descriptor();
  return is_program_class(value) && is_program_class(operand) &&
         api.hierarchy().is_below(value.name, operand.name);
}

/// Returns the class that all implementations of an interface extend, or else the type.
ValueType implementation_of(Api& api, const ValueType& type) {
  if (!api.hierarchy().find(type.name).is_interface()) return type;
  std::set<std::string> roots;
  for (const Producer& p : api.producers(type.name))
    if (const classfile::Klass& k = api.hierarchy().find(p.yields);
        !k.is_abstract() && !k.super.empty()) {
      const bool is_root = !api.hierarchy().is_below(k.super, type.name) ||
                           api.hierarchy().find(k.super).is_abstract();
      if (is_root) roots.insert(k.name);
    }
  return roots.size() == 1 && api.is_named(*roots.begin(), package_of(type.name))
             ? ValueType{*roots.begin()}
             : type;
}

}  // namespace

bool is_program_class(const ValueType& type) {
  return !type.is_primitive && type.dimensions == 0 && !classfile::is_of_the_runtime(type.name);
}

bool overrides(Api& api, const std::string& type, std::string_view method) {
  return std::ranges::any_of(api.hierarchy().above_of(type), [&](const classfile::Klass* k) {
    const classfile::Method* m = k->file == nullptr || classfile::is_of_the_runtime(k->name)
                                     ? nullptr
                                     : declared_method(*k->file, method);
    return m != nullptr && m->code;
  });
}

std::vector<std::optional<Accessor>> accessors_of(Api& api, const std::string& type,
                                                  const std::string& package) {
  std::vector<std::optional<Accessor>> all;
  for (const classfile::Klass* k : api.hierarchy().above_of(type)) {
    if (k->file == nullptr) continue;
    const classfile::ClassFile& c = *k->file;
    const bool is_inside = package_of(c.name) == package &&
                           (api.access() == Access::package || !is_public(*api.find(type)));
    for (const classfile::Field& f : c.fields) {
      if (f.flags.is_static()) continue;
      std::optional<Accessor>& one = all.emplace_back();
      for (const classfile::Method& m : c.methods)
        if (!one && is_getter_of(c, m, f) && api.is_open(c, m, package)) one = {&c, nullptr, &m};
      if (!f.flags.is_synthetic() && (f.flags.is_public() || (is_inside && !f.flags.is_private())))
        one = {&c, &f, nullptr};
    }
  }
  return all;
}

std::vector<ValueType> operands_of(Api& api, const classfile::ClassFile& c,
                                   const classfile::Method& m) {
  const ValueType own{std::string(c.name)};
  std::vector<ValueType> all = parameter_types(c, m, {});
  for (ValueType& type : all)
    if (!type.is_primitive && type.dimensions == 0 && !type.is_variable &&
        type.name != classfile::kObject && api.hierarchy().is_below(own.name, type.name))
      type = own;
    else if (is_program_class(type))
      type = implementation_of(api, type);
  if (!m.flags.is_static()) all.insert(all.begin(), own);
  return all;
}

std::vector<AliasPair> alias_pairs(Api& api, const classfile::ClassFile& c,
                                   const classfile::Method& m) {
  const std::vector<ValueType> operands = operands_of(api, c, m);
  std::vector<AliasPair> all;
  for (std::size_t second = 1; second < operands.size(); ++second) {
    for (std::size_t first = 0; first < second; ++first)
      if (fits(api, operands[first], operands[second]))
        all.push_back({first, second, operands[first]});
      else if ((first > 0 || m.flags.is_static()) && fits(api, operands[second], operands[first]))
        all.push_back({first, second, operands[second]});
    // No caller hands an object its own backing array.
    if (m.flags.is_static() || operands[second].name == c.name || operands[second].dimensions > 0)
      continue;
    for (const auto& part : accessors_of(api, operands[0].name, package_of(c.name)))
      if (part && fits(api, erased_type(part->type()), operands[second]))
        all.push_back({0, second, operands[0], part});
  }
  std::erase_if(all, [&](const AliasPair& pair) {
    return !pair.type.is_primitive && (!api.is_named(pair.type.name, package_of(c.name)) ||
                                       api.find(pair.type.name)->flags.is_enum());
  });
  return all;
}

std::optional<ValueType> compared_type(const classfile::ClassFile& c, const classfile::Method& m,
                                       const std::string& constant) {
  if (!constant.empty())
    return field_type(c, *std::ranges::find(c.fields, constant, &classfile::Field::name))
        .argument(0);
  if (m.flags.is_static()) return result_type(c, m, {}).argument(0);
  if (m.name == "compare") return parameter_types(c, m, {}).at(0);
  return {};
}

}  // namespace heapsum::drivers
