// SPDX-License-Identifier: Apache-2.0
#include "statements.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "body/blocks.hpp"
#include "java/left_out.hpp"

#include <heapsum/analysis/effects.hpp>

namespace heapsum::lower {

namespace {

using classfile::Opcode;

/// Returns the instructions that no operand, jump or handler crosses.
std::vector<std::size_t> uncrossed(const MethodPlace& method) {
  const classfile::Code& code = *method.method->code;
  const analysis::Flow flow(*method.owner->file, *method.method);
  std::map<std::uint32_t, int> spans;  // by pc: those that open there, less those that close
  const auto span = [&](std::uint32_t from, std::uint32_t end) { ++spans[from + 1], --spans[end]; };
  for (const classfile::ExceptionHandler& h : code.handlers)
    span(std::min(h.start_pc, h.handler_pc), std::max(h.end_pc, h.handler_pc + 1U));
  for (const classfile::Instruction& i : code.instructions)
    for (const classfile::Pc to : targets(i)) to > i.pc ? span(i.pc, to) : span(to, i.pc + 1U);
  std::vector<std::size_t> all;
  int open = 0;
  auto next = spans.begin();
  for (std::size_t at = 0; at < code.instructions.size(); ++at) {
    const classfile::Instruction& i = code.instructions[at];
    for (; next != spans.end() && next->first <= i.pc; ++next) open += next->second;
    if (open == 0 && flow.has_empty_stack(at)) all.push_back(at);
  }
  return all;
}

bool is_immutable(Hierarchy& hierarchy, const classfile::FieldType& type) {
  const std::string of(type.class_name);
  return !type.is_array() && (!type.is_reference() || is_pooled(of) || of == "java/lang/Class" ||
                              hierarchy.is_below(of, std::string(kEnum)));
}

}  // namespace

std::vector<std::size_t> statement_starts(const MethodPlace& initialiser) {
  classfile::Method probe = *initialiser.method;
  classfile::Code& code = *probe.code;
  std::vector<std::size_t> all = uncrossed(initialiser);
  const classfile::Instruction& last = code.instructions.back();
  if (last.opcode != Opcode::return_ || all.empty() || all.back() + 1 != code.instructions.size())
    return {};
  // The start of a handler's range begins a basic block, whose live variables are known.
  for (const std::size_t at : all)
    code.handlers.push_back({code.instructions[at].pc, code.instructions[at].pc, last.pc, {}});
  const Blocks blocks = blocks_of(probe);
  std::erase_if(all, [&](std::size_t at) {
    return std::ranges::count(blocks.all[blocks.at.at(at)].live, true) > 0;
  });
  return all;
}

/// An initializer has no arguments, so its receivers are the objects that it and the initializers behind it allocate. Their
/// classes become the own ones of the graph, until no further one appears.
InitialiserEffects::InitialiserEffects(Hierarchy& hierarchy, const MethodPlace& initialiser)
    : initialiser_(initialiser) {
  if (classfile::is_of_the_runtime(initialiser.owner->name)) return;
  std::set<std::string> classes{initialiser.owner->name};
  for (std::size_t known = 0; std::exchange(known, classes.size()) < classes.size();) {
    code_.emplace(hierarchy, std::vector(classes.begin(), classes.end()));
    for (const MethodPlace& m :
         code_->reached({initialiser}, {.has_only_new_receivers = true}).found) {
      may_run_.insert(m.method);
      classes.insert(m.owner->name);
    }
  }
}

std::vector<FieldPlace> InitialiserEffects::changed_by(std::size_t first, std::size_t end) {
  std::vector<FieldPlace> all;
  if (!code_) return all;
  std::vector<analysis::Point> statement;
  for (std::size_t at = first; at < end; ++at) statement.push_back({initialiser_, at});
  // The initializer of another class runs at the next use of that class, if the statement is skipped.
  const auto may_run = [&](const analysis::Target& target) {
    return target.edge != analysis::Edge::initializer && may_run_.contains(target.to.method);
  };
  const auto [found, is_complete] =
      effects(*code_, statement, {.admits = may_run, .trusts_no_reflection = true});
  std::set<const classfile::Field*> seen;
  const auto add = [&](const FieldPlace& f) {
    if (f.field->flags.is_static() && !classfile::is_of_the_runtime(f.owner->name) &&
        seen.insert(f.field).second)
      all.push_back(f);
  };
  for (const auto& [at, f] : found.reads)
    if (f.owner == initialiser_.owner && !is_immutable(code_->hierarchy(), f.field->type)) add(f);
  for (const auto& [at, f] : found.writes) add(f);
  for (const classfile::Field& f : initialiser_.owner->file->fields)
    if (!is_complete && !f.flags.is_final()) add({initialiser_.owner, &f});
  return all;
}

}  // namespace heapsum::lower
