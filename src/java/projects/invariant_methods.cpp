// SPDX-License-Identifier: Apache-2.0
#include "invariant_methods.hpp"

#include <algorithm>
#include <map>
#include <vector>

#include <fmt/format.h>

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/syntax/reach.hpp>

namespace heapsum::programs {
namespace {

struct MethodOfClass {
  bool is_invariant = false;
  bool may_be_helper = false;  // it is private, or it takes a node and is not public
  std::set<std::string> callees{};
};
using MethodsOfClass = std::map<std::string, MethodOfClass>;

}  // namespace

bool is_kept_invariant(std::string_view of, std::string_view name, const Wanted& wanted) {
  const std::string_view simple = of.substr(of.find_last_of("/$") + 1);
  return wanted.keeps && std::ranges::any_of(wanted.assumed, [&](const std::string& invariant) {
           std::string given = "." + invariant.substr(0, invariant.find('('));
           std::ranges::replace(given, '$', '.');
           return given == fmt::format(".{}", name) ||
                  given.ends_with(fmt::format(".{}.{}", simple, name));
         });
}

namespace {

/// These return the types of the fields of a class, and its superclass. An abstract class leads to itself, since its subclasses may.
std::vector<std::string> links_of(classfile::ClassPath& classes, const std::string& name) {
  const auto found = classes.find(name);
  if (name.empty() || classfile::is_of_the_runtime(name) || !found || found.value() == nullptr)
    return {};
  const classfile::ClassFile& c = *found.value();
  std::vector all{std::string(c.flags.is_abstract() ? c.name : c.super_name.value_or(""))};
  for (const classfile::Field& f : c.fields)
    if (!f.flags.is_static()) all.emplace_back(f.type.class_name);
  return all;
}
std::vector<std::string> links_of(const syntax::Program& program, const std::string& name) {
  const auto c = std::ranges::find(program.classes, name, &syntax::Class::name);
  if (c == program.classes.end()) return {};
  std::vector all{c->kind != syntax::Class::Kind::concrete ? name
                  : c->extends                             ? c->extends->name
                                                           : ""};
  for (const syntax::Field& f : c->fields) all.push_back(f.type.name);
  return all;
}

/// The fields of the class lead back to it.
bool is_node(const std::string& type, const auto& links) {
  std::set<std::string> seen;
  for (std::vector open = links(type); !open.empty();) {
    const std::string next = std::move(open.back());
    open.pop_back();
    if (seen.insert(next).second) open.append_range(links(next));
  }
  return seen.contains(type);
}

/// Returns the methods that these call, without going through another invariant.
std::set<std::string> reached_from(const MethodsOfClass& all, std::set<std::string> reached) {
  for (std::vector open(reached.begin(), reached.end()); !open.empty();) {
    const MethodOfClass& caller = all.at(open.back());
    open.pop_back();
    for (const std::string& callee : caller.callees)
      if (all.contains(callee) && !all.at(callee).is_invariant && reached.insert(callee).second)
        open.push_back(callee);
  }
  return reached;
}

std::set<std::string> only_of_invariants(const MethodsOfClass& all) {
  std::set<std::string> found, others;
  for (const auto& [name, m] : all)
    if (m.is_invariant) found.insert(name);
  found = reached_from(all, std::move(found));
  for (const auto& [name, m] : all)
    if (!m.is_invariant && (!m.may_be_helper || !found.contains(name))) others.insert(name);
  // A class with nothing else is checked as it is.
  if (others.empty()) return {};
  for (const std::string& name : reached_from(all, std::move(others))) found.erase(name);
  return found;
}

}  // namespace

std::set<std::string> invariant_methods(classfile::ClassPath& classes,
                                        const classfile::ClassFile& of, const Wanted& wanted) {
  if (!wanted.keeps) return {};
  MethodsOfClass all;
  for (const classfile::Method& m : of.methods) {
    MethodOfClass& one = all[fmt::format("{}{}", m.name, m.descriptor)];
    one.is_invariant = m.type->parameters.size() == (m.flags.is_static() ? 1 : 0) &&
                       is_kept_invariant(of.name, m.name, wanted);
    one.may_be_helper =
        m.flags.is_private() || m.flags.is_synthetic() ||
        (!m.flags.is_public() && !m.flags.is_protected() &&
         std::ranges::any_of(m.type->parameters, [&](const classfile::FieldType& type) {
           return is_node(std::string(type.class_name),
                          [&](const std::string& name) { return links_of(classes, name); });
         }));
    if (!m.code) continue;
    for (const classfile::Instruction& i : m.code->instructions)
      if (classfile::is_call(i.opcode) && i.opcode != classfile::Opcode::invokedynamic &&
          called(of, i).owner.name == of.name)
        one.callees.insert(fmt::format("{}{}", called(of, i).name, called(of, i).descriptor));
  }
  return only_of_invariants(all);
}

std::set<std::string> invariant_methods(const syntax::Program& program, const syntax::Class& of,
                                        const Wanted& wanted) {
  if (!wanted.keeps) return {};
  MethodsOfClass all;
  for (const syntax::MethodId m : of.methods) {
    MethodOfClass& one = all[program[m].name];
    one.is_invariant = is_kept_invariant(of.name, program[m].name, wanted);
    one.may_be_helper = std::ranges::any_of(program[m].parameters, [&](const syntax::Parameter& p) {
      return is_node(p.type.name, [&](const std::string& name) { return links_of(program, name); });
    });
    for (const syntax::ExprId e : syntax::subexpressions(program, program[m].body))
      if (const auto* call = std::get_if<syntax::Invoke>(&program[e].node))
        one.callees.insert(call->method);
  }
  return only_of_invariants(all);
}

}  // namespace heapsum::programs
