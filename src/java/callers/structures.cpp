// SPDX-License-Identifier: Apache-2.0
#include <heapsum/callers/structures.hpp>

#include <algorithm>
#include <functional>

#include <heapsum/analysis/data_flow.hpp>
#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::callers {

using classfile::ClassFile;
using classfile::is_of_the_runtime;

namespace {

std::vector<const classfile::Field*> instance_fields(Api& api, const std::string& name) {
  std::vector<const classfile::Field*> all;
  for (const classfile::Klass* k : api.hierarchy().above_of(name))
    if (k->file != nullptr)
      for (const classfile::Field& f : k->file->fields)
        if (!f.flags.is_static()) all.push_back(&f);
  return all;
}

/// The method stores into the array of a static field or into one of its rows, or passes them to a void method.
bool may_change(const ClassFile& c, const classfile::Method& m, const classfile::Field& table) {
  using classfile::Opcode;
  const auto reads_it = [&](const classfile::Instruction& i) {
    return i.opcode == Opcode::getstatic && field_of(c, i).name == table.name;
  };
  if (m.name == "<clinit>" || !m.code || std::ranges::none_of(m.code->instructions, reads_it))
    return false;
  const analysis::DataFlow flow(c, m);
  const auto is_it = [&](analysis::ValueOrigin array) {
    for (std::size_t n = 1; n < table.type.dimensions && array.producer != nullptr &&
                            array.producer->opcode == Opcode::aaload;
         ++n)
      array = flow.operand(*array.producer, 1);
    return array.producer != nullptr && reads_it(*array.producer);
  };
  return std::ranges::any_of(m.code->instructions, [&](const classfile::Instruction& i) {
    if (is_within(i.opcode, Opcode::iastore, Opcode::sastore))
      return is_it(flow.operand(i, stack_effect(c, i).takes - 1));
    return is_within(i.opcode, Opcode::invokevirtual, Opcode::invokeinterface) &&
           !called(c, i).type->returns && std::ranges::any_of(flow.arguments(i), is_it);
  });
}

}  // namespace

bool is_nameable(const ClassFile& c) {
  return is_of_the_runtime(c.name) ? is_public(c) : classfile::is_nameable_outside(c);
}

bool is_accessible(const ClassFile& c, classfile::AccessFlags member) {
  return !member.is_synthetic() &&
         (is_of_the_runtime(c.name) ? member.is_public() : !member.is_private());
}

bool holds_state(const classfile::Field& f) {
  return f.type.is_array() || (f.type.is_reference() && !is_plain_value(f.type.class_name));
}

std::string structure_of(Api& api, const std::string& owner) {
  const ClassFile* c = api.find(owner);
  if (c == nullptr) return owner;
  const auto nested = std::ranges::find(c->inner_classes, c->name, &classfile::InnerClass::inner);
  const std::size_t cut = owner.rfind('$');
  const auto is_constructor = [&](const classfile::Method& m) {
    return m.name == "<init>" && is_accessible(*c, m.flags);
  };
  if (nested == c->inner_classes.end() || cut == std::string::npos ||
      (nested->flags.is_static() && is_nameable(*c) &&
       std::ranges::any_of(c->methods, is_constructor)))
    return owner;
  return structure_of(api, owner.substr(0, cut));
}

std::string built_structure_of(Api& api, const std::string& owner) {
  const std::string own = structure_of(api, owner), outer = own.substr(0, own.rfind('$'));
  const bool is_part = is_linked(api, outer) && !api.hierarchy().is_below(own, outer) &&
                       !api.find(outer)->flags.is_abstract();
  return is_part ? structure_of(api, outer) : own;
}

std::set<std::string> nodes_of(Api& api, const std::string& owner) {
  constexpr std::size_t kMostClasses = 8;
  std::set<std::string> nodes;
  std::vector<std::string> reached{owner};
  for (std::size_t n = 0; n < std::min(reached.size(), kMostClasses); ++n)
    for (const classfile::Field* f : instance_fields(api, reached[n])) {
      const std::string type(f->type.class_name);
      if (type.empty() || (is_of_the_runtime(type) && classfile::top_level(type) != owner))
        continue;
      if (api.hierarchy().is_below(reached[n], type)) nodes.insert(reached[n]);
      if (std::ranges::count(reached, type) == 0) reached.push_back(type);
    }
  for (const ClassFile* c : api.nest(owner))
    if (nodes.contains(std::string(c->super_name.value_or("")))) nodes.emplace(c->name);
  return nodes;
}

bool is_linked(Api& api, const std::string& owner) { return !nodes_of(api, owner).empty(); }

std::optional<classfile::MethodPlace> behind_bridge(classfile::Hierarchy& classes,
                                                    const std::string& of,
                                                    const classfile::Method& m) {
  const auto place = classes.method(of, m.name, m.descriptor);
  if (!place || !place->method->flags.is_bridge() || !place->method->code) return place;
  for (const classfile::Instruction& i : place->method->code->instructions) {
    if (!classfile::is_call(i.opcode)) continue;
    const classfile::MethodRef& callee = called(*place->owner->file, i);
    return i.opcode == classfile::Opcode::invokespecial
               ? classes.method(callee)
               : classes.method(of, callee.name, callee.descriptor);
  }
  return place;
}

bool only_stores_elements(Api& api, const std::string& owner) {
  const std::string top = classfile::top_level(owner);
  const std::vector<const ClassFile*> nest = api.nest(top);
  const std::set<std::string> nodes = nodes_of(api, owner);
  std::set<std::string_view> passed;
  for (const ClassFile* c : nest)
    for (const classfile::Method& m : c->methods)
      for (const classfile::FieldType& type : m.type->parameters)
        if (const std::string name(type.class_name);
            is_accessible(*c, m.flags) && !name.empty() && !is_of_the_runtime(name) &&
            classfile::top_level(name) != top && !nodes.contains(name) &&
            function_of(api, name) == nullptr)
          passed.insert(type.class_name);
  const auto looks_inside = [&](const ClassFile& c, const classfile::Instruction& i) {
    using classfile::Opcode;
    if (i.opcode == Opcode::getfield) return passed.contains(field_of(c, i).owner.name);
    if (!is_within(i.opcode, Opcode::invokevirtual, Opcode::invokeinterface)) return false;
    const classfile::MethodRef& m = called(c, i);
    if (analysis::is_among(m.name, "<init> equals hashCode compareTo toString")) return false;
    return passed.contains(m.owner.name) ||
           analysis::is_among(m.name, "currentTimeMillis nanoTime now") ||
           (m.owner.name == classfile::kString &&
            !analysis::is_among(m.name, "length isEmpty valueOf format"));
  };
  for (const ClassFile* c : nest)
    for (const classfile::Method& m : c->methods)
      if (m.code && m.name != "main" && m.name != "toString" &&
          std::ranges::any_of(m.code->instructions, std::bind_front(looks_inside, std::cref(*c))))
        return false;
  return true;
}

const classfile::Method* function_of(Api& api, const std::string& name) {
  if (name.empty() || !api.hierarchy().find(name).is_interface()) return nullptr;
  const classfile::Method* only = nullptr;
  for (const classfile::Klass* k : api.hierarchy().above_of(name)) {
    if (k->file == nullptr) continue;
    for (const classfile::Method& m : k->file->methods) {
      if (!m.flags.is_abstract() || m.name == "equals") continue;
      if (only != nullptr) return nullptr;
      only = &m;
    }
  }
  // Lowered code could not tell it from an overload.
  for (const classfile::Klass* k : api.hierarchy().above_of(name))
    if (only != nullptr && k->file != nullptr &&
        std::ranges::any_of(k->file->methods, [&](const classfile::Method& m) {
          return &m != only && m.name == only->name && !m.flags.is_bridge();
        }))
      return nullptr;
  return only;
}

bool is_stateless(Api& api, const ClassFile& c, const classfile::Method& m) {
  const std::string name(c.name);
  const std::vector<const ClassFile*> nest = api.nest(classfile::top_level(name));
  const auto is_changed = [&](const classfile::Field& table) {
    return table.type.is_array() && std::ranges::any_of(nest, [&](const ClassFile* in) {
             return std::ranges::any_of(in->methods, [&](const classfile::Method& one) {
               return may_change(*in, one, table);
             });
           });
  };
  const auto is_state = [&](const classfile::Field& f) {
    const bool is_table = f.type.class_name.empty() || is_plain_value(f.type.class_name);
    return f.flags.is_static() && !f.flags.is_synthetic() && !f.flags.is_enum() &&
           (!f.flags.is_final() || !is_table || is_changed(f));
  };
  const auto has_state = [&](const ClassFile* in) {
    return std::ranges::any_of(in->fields, is_state);
  };
  const auto is_own = [&](const classfile::FieldType& type) {
    return type.class_name == name ||
           (!type.class_name.empty() && !is_of_the_runtime(type.class_name));
  };
  return m.flags.is_static() && std::ranges::none_of(nest, has_state) &&
         ((instance_fields(api, name).empty() &&
           instance_fields(api, classfile::top_level(name)).empty()) ||
          std::ranges::none_of(m.type->parameters, is_own));
}

}  // namespace heapsum::callers
