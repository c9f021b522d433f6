// SPDX-License-Identifier: Apache-2.0
#include <heapsum/calls/branches.hpp>

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::calls {

using classfile::Opcode;

namespace {

/// Returns the names of each branch of the instruction.
std::vector<std::vector<std::string>> names_at(const classfile::Instruction& i,
                                               const std::string& site) {
  const auto* choice = std::get_if<classfile::Switch>(&i.operand);
  if (choice == nullptr) return {{site + "j"}, {site + "f"}};
  std::map<classfile::Pc, std::vector<std::string>> by_target{{choice->otherwise, {site + "d"}}};
  for (const classfile::SwitchCase& one : choice->cases)
    by_target[one.target].push_back(fmt::format("{}={}", site, one.key));
  std::vector<std::vector<std::string>> all;
  all.reserve(by_target.size());
  for (const auto& [target, names] : by_target) all.push_back(names);
  return all;
}

bool is_decision(Opcode op) {
  return is_within(op, Opcode::ifeq, Opcode::if_acmpne) ||
         is_within(op, Opcode::ifnull, Opcode::ifnonnull) ||
         is_within(op, Opcode::tableswitch, Opcode::lookupswitch);
}

}  // namespace

bool Branch::is_among(const Goals& goals) const {
  return std::ranges::any_of(names, [&](const std::string& name) { return goals.contains(name); });
}

Branches::Branches(programs::Api& api, const std::string& of_class) {
  for (const classfile::ClassFile* c : api.nest(of_class))
    for (const classfile::Method& m : c->methods)
      if (m.code && m.name != "<clinit>") add(*c, m, api.hierarchy());
}

void Branches::add(const classfile::ClassFile& c, const classfile::Method& m,
                   classfile::Hierarchy& hierarchy) {
  const std::string method = fmt::format("{}.{}{}", c.name, m.name, m.descriptor);
  std::set<std::string>& callees = callees_[method];
  const bool is_generated = m.flags.is_synthetic() && !m.name.starts_with("lambda$");
  bool is_assertion_flag = false;
  std::size_t sites = 0;
  for (const classfile::Instruction& i : m.code->instructions) {
    if (const auto callee = is_call(i.opcode) ? hierarchy.method(called(c, i)) : std::nullopt)
      callees.insert(fmt::format("{}.{}{}", callee->owner->name, callee->method->name,
                                 callee->method->descriptor));
    if (is_decision(i.opcode))
      for (auto& names : names_at(i, fmt::format("{}#{}", method, sites++)))
        if (!is_generated && !is_assertion_flag)
          all_.push_back({method, m.code->line_of(i.pc).value_or(0), std::move(names)});
    is_assertion_flag =
        i.opcode == Opcode::getstatic && field_of(c, i).name == classfile::kAssertionsOff;
  }
  std::set<classfile::Pc> handlers;
  for (const classfile::ExceptionHandler& h : m.code->handlers)
    if (h.catch_type.value_or(classfile::kThrowable) != classfile::kThrowable &&
        handlers.insert(h.handler_pc).second)
      handlers_.push_back({method, 0, {fmt::format("{}#h{}", method, handlers.size() - 1)}});
}

Goals Branches::methods_behind(const Goals& goals) const {
  Goals reached;
  std::vector<std::string> pending(goals.begin(), goals.end());
  while (!pending.empty()) {
    const auto at = callees_.find(pending.back());
    pending.pop_back();
    if (at != callees_.end() && reached.insert(at->first).second)
      pending.insert(pending.end(), at->second.begin(), at->second.end());
  }
  return reached;
}

bool Branches::are_all_met(const Goals& goals, const Goals& met) const {
  const Goals reached = methods_behind(goals);
  const auto is_met = [&](const Branch& b) {
    return !reached.contains(b.method) || b.is_among(met);
  };
  return std::ranges::all_of(all_, is_met) && std::ranges::all_of(handlers_, is_met);
}

std::vector<Branch> Branches::behind(const Goals& goals) const {
  const Goals reached = methods_behind(goals);
  std::vector<Branch> found;
  for (const Branch& branch : all_)
    if (reached.contains(branch.method)) found.push_back(branch);
  return found;
}

}  // namespace heapsum::calls
