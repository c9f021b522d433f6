// SPDX-License-Identifier: Apache-2.0
#include "accessors.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/analysis/jdk.hpp>
#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::drivers {

using classfile::ClassFile;
using classfile::Method;
using classfile::Opcode;

namespace {

constexpr std::size_t kMostReadClasses = 32, kMostAccessors = 16;

/// The method has no loop, reads only instance fields, and at most wraps or copies a value, or builds an exception.
bool only_reads(Api& api, const ClassFile& c, const Method& m) {
  const analysis::Effects own = own_effects(api.calls(), {api.place(c, m)});
  const auto is_plain = [&](const classfile::Instruction& i) {
    if (const auto* jump = std::get_if<classfile::Branch>(&i.operand)) return jump->target > i.pc;
    if (!is_call(i.opcode))
      return i.opcode != Opcode::getstatic && i.opcode != Opcode::invokedynamic;
    const classfile::MethodRef& ref = called(c, i);
    return analysis::only_wraps(ref) ||
           (ref.name == "<init>" && api.hierarchy().is_below(std::string(ref.owner.name),
                                                             std::string(classfile::kThrowable)));
  };
  return m.code && !own.stores() && std::ranges::all_of(m.code->instructions, is_plain);
}

/// The known implementations of a method are its own, and those in the classes that produce objects of its type.
bool is_getter(Api& api, const ClassFile& c, const Method& m) {
  if (!m.type->returns || !m.type->parameters.empty() || m.flags.is_static() ||
      api.hierarchy().is_of_object(m.name, m.descriptor) || (m.code && !only_reads(api, c, m)))
    return false;
  const std::string type(c.name);
  std::set<std::string> homes{classfile::top_level(type)};
  for (const Producer& p : api.producers(type))
    homes.insert(classfile::top_level(std::string(p.owner->name)));
  bool has_code = m.code.has_value();
  for (const std::string& home : homes)
    for (const ClassFile* heir : api.nest(home)) {
      if (!api.hierarchy().is_below(std::string(heir->name), type)) continue;
      for (const Method& own : heir->methods) {
        if (own.name != m.name || !own.type->parameters.empty() || !own.code ||
            own.flags.is_bridge())
          continue;
        if (!only_reads(api, *heir, own)) return false;
        has_code = true;
      }
    }
  return has_code;
}

std::string_view returned_field(const ClassFile& c, const Method& m) {
  const bool is_plain = m.code && m.code->instructions.size() == 3 &&
                        m.code->instructions[1].opcode == Opcode::getfield;
  return is_plain ? field_of(c, m.code->instructions[1]).name : "";
}

/// The other members of such a class are details that a refactoring may change.
bool has_public_methods(Api& api, const ClassFile& c) {
  return is_public(c) && std::ranges::any_of(api.methods(c), [&](const auto& one) {
           const Method& m = *one.second;
           return m.flags.is_public() && !m.flags.is_static() && m.name != "<init>" &&
                  !api.hierarchy().is_of_object(m.name, m.descriptor);
         });
}

/// Objects of the class hold only numbers and strings, and never change.
bool is_constant_data(Api& api, const ClassFile& c) {
  const auto is_constant = [](const classfile::Field& f) {
    return f.flags.is_static() ||
           (f.flags.is_final() && (!f.type.is_reference() || f.descriptor == "Ljava/lang/String;"));
  };
  return !c.flags.is_abstract() &&
         std::ranges::all_of(
             api.hierarchy().above_of(std::string(c.name)), [&](const classfile::Klass* k) {
               return k->file == nullptr || std::ranges::all_of(k->file->fields, is_constant);
             });
}

}  // namespace

std::vector<ReadMember> read_members(Api& api, const ClassFile& c, const std::string& package) {
  std::vector<ReadMember> all;
  std::set<std::string> names;
  const bool is_inside = package_of(c.name) == package && !has_public_methods(api, c);
  const auto is_visible = [&](const ClassFile& owner, classfile::AccessFlags flags,
                              const std::string& text) {
    return !flags.is_synthetic() && names.insert(text).second && !flags.is_static() &&
           !text.contains('$') &&
           (flags.is_public() ||
            (is_inside && !flags.is_private() && package_of(owner.name) == package));
  };
  for (const auto& [owner, m] : api.methods(c))
    if (const std::string text = std::string(m->name) + "()"; m->type->parameters.empty() &&
                                                              is_visible(*owner, m->flags, text) &&
                                                              is_getter(api, *owner, *m))
      all.push_back(
          {text, result_type(*owner, *m, {}), returned_field(*owner, *m), *m->type->returns});
  for (const classfile::Klass* k : api.hierarchy().above_of(std::string(c.name))) {
    if (k->file == nullptr || classfile::is_of_the_runtime(k->name)) continue;
    for (const classfile::Field& f : k->file->fields)
      if (is_visible(*k->file, f.flags, std::string(f.name)) &&
          std::ranges::count(all, f.name, &ReadMember::field) == 0)
        all.push_back({std::string(f.name), field_type(*k->file, f), f.name, f.type});
  }
  std::erase_if(all, [&](const ReadMember& a) {
    return !a.type.is_primitive && !api.is_named(a.type.name, package);
  });
  all.resize(std::min(all.size(), kMostAccessors));
  std::ranges::stable_partition(all, [](const ReadMember& a) { return a.type.is_primitive; });
  return all;
}

std::string accessor_table(Api& api, std::vector<ValueType> types, const std::string& package,
                           const std::function<std::string(const std::string&)>& written) {
  std::string table;
  std::set<std::string> known;
  for (std::size_t n = 0; n < types.size() && known.size() < kMostReadClasses; ++n) {
    const ValueType type = types[n];
    types.insert(types.end(), type.arguments.begin(), type.arguments.end());
    if (type.is_primitive || classfile::is_of_the_runtime(type.name) ||
        !api.is_named(type.name, package) || !known.insert(type.name).second)
      continue;
    const ClassFile& c = *api.find(type.name);
    const bool is_immutable = is_constant_data(api, c);
    table += fmt::format("{} {} {}", classfile::java_name(type.name), written(type.name),
                         is_immutable ? "immutable" : "mutable");
    for (const ReadMember& a : read_members(api, c, package)) {
      // Such a getter of constant data can only return `this`.
      if (is_immutable && !a.type.is_primitive && api.hierarchy().is_below(type.name, a.type.name))
        continue;
      table += " " + a.text;
      types.push_back(a.type);
    }
    table += '\n';
    if (api.hierarchy().is_below(type.name, "java/lang/Iterable"))
      for (const auto& [name, element] : bindings_in(api, type, *api.find("java/lang/Iterable")))
        types.push_back(element);
    if (c.flags.is_abstract())
      for (const Producer& p : api.open_producers(type.name, package)) types.push_back({p.yields});
  }
  return table;
}

}  // namespace heapsum::drivers
