// SPDX-License-Identifier: Apache-2.0
#include "probes.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/lower/origins.hpp>

#include "bytecode/writer.hpp"

namespace heapsum::equiv {

namespace {

using classfile::Instruction;
using classfile::Pc;

/// Returns the instructions that the two bodies of `switched` code have in common at their beginning and at their end.
std::set<Pc> common_instructions(const classfile::Code& code) {
  const std::span<const Instruction> all = code.instructions;
  const std::size_t middle = code.index_of(targets(all[1])[0]);
  auto was = all.subspan(2, middle - 2), now = all.subspan(middle);
  std::set<std::pair<std::uint32_t, std::uint32_t>> aligned;
  const auto align = [&](const Instruction& a, const Instruction& b) {
    return a.opcode == b.opcode && operands_of(a) == operands_of(b) &&
           aligned.emplace(a.pc, b.pc).second;
  };
  while (!was.empty() && !now.empty() && align(was.front(), now.front())) {
    was = was.subspan(1);
    now = now.subspan(1);
  }
  const auto first =
      was.empty() || now.empty() ? std::pair<Pc, Pc>() : std::pair(was.front().pc, now.front().pc);
  while (!was.empty() && !now.empty() && align(was.back(), now.back())) {
    was = was.first(was.size() - 1);
    now = now.first(now.size() - 1);
  }
  const auto correspond = [&](std::uint32_t a, std::uint32_t b) {
    return aligned.contains({a, b}) || (a == first.first && b == first.second) ||
           aligned.contains({b, a}) || (b == first.first && a == first.second);
  };
  const auto targets_at = [&](std::uint32_t pc) {
    return targets(all[code.index_of(static_cast<Pc>(pc))]);
  };
  std::set<Pc> common{all[0].pc, all[1].pc};
  for (const auto& [a, b] : aligned)
    if (std::ranges::equal(targets_at(a), targets_at(b), correspond))
      common.insert({static_cast<Pc>(a), static_cast<Pc>(b)});
  for (const classfile::ExceptionHandler& h : code.handlers)
    if (std::ranges::none_of(code.handlers, [&](const classfile::ExceptionHandler& other) {
          return h.catch_type == other.catch_type && correspond(h.handler_pc, other.handler_pc) &&
                 correspond(h.start_pc, other.start_pc) && correspond(h.end_pc, other.end_pc);
        }))
      common.erase(h.handler_pc);
  return common;
}

/// Returns the first instructions of the code that javac adds for an exhaustive switch that matches no case.
std::vector<Pc> impossible_cases(const classfile::ClassFile& file, const classfile::Code& code) {
  std::vector<Pc> all;
  for (const Instruction& i : code.instructions) {
    if (i.opcode != classfile::Opcode::new_) continue;
    const std::string_view of = classfile::constant_of<classfile::ClassConstant>(file, i).name;
    if (of == "java/lang/IncompatibleClassChangeError" || of == "java/lang/MatchException")
      all.push_back(i.pc);
  }
  return all;
}

std::set<Pc> changed_instructions(const classfile::ClassFile& file, const classfile::Code& code) {
  if (file.flags.is_synthetic())
    return {};  // the table of a switch, with handlers for missing constants
  const std::vector<Instruction>& all = code.instructions;
  const bool is_switched = all[0].opcode == classfile::Opcode::getstatic &&
                           field_of(file, all[0]).owner.name == kSwitch.owner;
  const std::set<Pc> common = is_switched ? common_instructions(code) : std::set<Pc>();
  std::set<Pc> changed;
  bool follows_change = false;  // with no jump in between
  for (const Instruction& i : all) {
    follows_change = follows_change || !common.contains(i.pc);
    if (!follows_change) continue;
    const std::vector<Pc> next = targets(i);
    changed.insert(i.pc);
    changed.insert(next.begin(), next.end());
    if (goes_on(i)) changed.insert(std::next(&i)->pc);
    follows_change = next.empty() && goes_on(i);
  }
  for (const Pc first : impossible_cases(file, code))
    for (std::size_t n = code.index_of(first); n < all.size(); ++n) {
      changed.erase(all[n].pc);
      if (classfile::ends_a_path(all[n].opcode) && targets(all[n]).empty()) break;
    }
  return changed;
}

/// Returns the first instructions of the code that throws for an `assert`.
std::set<Pc> assertion_failures(const classfile::ClassFile& file, const classfile::Code& code) {
  std::set<Pc> all;
  bool is_in_assertion = false;
  for (const Instruction& i : code.instructions) {
    if (i.opcode == classfile::Opcode::getstatic && field_of(file, i).name == "$assertionsDisabled")
      is_in_assertion = true;
    if (i.opcode == classfile::Opcode::new_ &&
        classfile::constant_of<classfile::ClassConstant>(file, i).name ==
            "java/lang/AssertionError" &&
        std::exchange(is_in_assertion, false))
      all.insert(i.pc);
  }
  return all;
}

void make_probe(syntax::Program& program, syntax::ExprId at) {
  const syntax::ExprId moved(program.exprs.size()), yes(program.exprs.size() + 1);
  program.exprs.push_back(program[at]);
  program.exprs.push_back(
      {syntax::Boolean{true}, program[at].where, {syntax::Type::Kind::boolean}});
  program.exprs[at.index()].node = syntax::If{yes, moved, moved};
}

}  // namespace

std::map<syntax::ExprId, ChangedBlock> add_probes(syntax::Program& program,
                                                  const ChangedMethod& changed) {
  const classfile::Code& code = *changed.method.code;
  const std::set<Pc> failures = assertion_failures(changed.file, code);
  const auto block_at = [&](Pc pc) {
    return ChangedBlock{changed.name, pc, code.line_of(pc).value_or(0), failures.contains(pc)};
  };
  const syntax::ExprId body = program[changed.lowered].body, entry(program.exprs.size());
  std::map<std::string, std::vector<syntax::ExprId>> jumps;
  for (const syntax::ExprId at : expressions_in(program, body))
    if (const auto* jump = std::get_if<syntax::Goto>(&program[at].node))
      jumps[jump->label].push_back(at);
  program.exprs.push_back({syntax::Begin{{body}}, program[body].where, program[body].type});
  program.methods[changed.lowered.index()].body = entry;
  std::map<syntax::ExprId, ChangedBlock> probes{{entry, block_at(0)}};
  const std::set<Pc> wanted = changed_instructions(changed.file, code);
  Pc block = 0;
  for (const Instruction& i : code.instructions) {
    if (jumps.contains(lower::block_label(i.pc))) block = i.pc;
    if (block == 0 || !wanted.contains(i.pc)) continue;
    for (const syntax::ExprId at : jumps.at(lower::block_label(block)))
      probes.try_emplace(at, block_at(block));
  }
  for (const auto& [at, probed] : probes) make_probe(program, at);
  return probes;
}

}  // namespace heapsum::equiv
