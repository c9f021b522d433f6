// SPDX-License-Identifier: Apache-2.0
#include <heapsum/analysis/flow.hpp>

#include <algorithm>
#include <map>

#include <heapsum/classfile/verify.hpp>

#include <heapsum/analysis/jdk.hpp>

#include "frames.hpp"

namespace heapsum::analysis {

namespace {

using classfile::Instruction;
using classfile::Opcode;

bool gives_object(const classfile::ClassFile& file, const Instruction& i) {
  const Opcode op = family(i.opcode);
  if (is_call(op)) return never_returns_null(called(file, i));
  if (op == Opcode::ldc)
    return !std::holds_alternative<classfile::Dynamic>(
        file.pool[std::get<classfile::PoolOperand>(i.operand).constant]);
  return is_within(op, Opcode::invokedynamic, Opcode::anewarray) || op == Opcode::multianewarray;
}

}  // namespace

struct Flow::Definitions {
  using Word = analysis::Word;
  static constexpr bool kJoinsEverywhere = false;

  Flow& flow;
  const classfile::ClassFile& file;

  static bool join(Word& into, const Word& more) {
    const std::size_t before = into.defs.size();
    into.defs.insert(more.defs.begin(), more.defs.end());
    const bool had_null = std::exchange(into.may_be_null, into.may_be_null || more.may_be_null);
    return into.defs.size() > before || had_null != into.may_be_null;
  }
  static Word caught() { return {{kUnknownDef}, false}; }
  static Word loaded(const Frame<Word>& frame, std::size_t local, std::size_t n) {
    return frame.locals[local + n];
  }

  /// Only a parameter is the same object wherever it occurs, so only that is refined.
  static void note_not_null(const Word& word, Frame<Word>& frame) {
    if (word.defs.size() != 1 || *word.defs.begin() >= 0 || word.is(kUnknownDef)) return;
    for (auto* part : {&frame.locals, &frame.stack})
      for (Word& other : *part) other.may_be_null &= other.defs != word.defs;
  }

  void visit(std::size_t at, const Frame<Word>& frame) {
    flow.has_empty_stack_[at] = frame.stack.empty();
  }

  void compute(std::size_t at, const std::vector<Word>& taken, Frame<Word>& frame) {
    const Instruction& i = flow.code_.instructions[at];
    flow.operands_[at] = taken;
    if (const auto* by = std::get_if<classfile::Increment>(&i.operand)) {
      flow.operands_[at] = {std::exchange(frame.locals[by->index], {{static_cast<Def>(at)}})};
    } else if (i.opcode == Opcode::invokestatic && is_null_check(called(file, i))) {
      frame.stack.push_back({taken[0].defs, false});
      note_not_null(taken[0], frame);
    } else if (const std::size_t puts = stack_effect(file, i).puts; puts > 0) {
      frame.stack.insert(frame.stack.end(), puts, {{static_cast<Def>(at)}, !gives_object(file, i)});
    }
  }

  void along(std::size_t at, Exit exit, const std::vector<Word>& taken, Frame<Word>& frame) const {
    if (flow.code_.instructions[at].opcode ==
        (exit == Exit::jump ? Opcode::ifnonnull : Opcode::ifnull))
      note_not_null(taken[0], frame);
  }
};

Flow::Flow(const classfile::ClassFile& file, const classfile::Method& method, const Trace& trace)
    : code_(*method.code), has_empty_stack_(code_.instructions.size()) {
  for (const Instruction& i : code_.instructions)
    operands_.emplace_back(stack_effect(file, i).takes);
  Frame<Word> first{std::vector<Word>(classfile::used_locals(method))};
  const std::size_t count = method.type->parameter_slots() + (method.flags.is_static() ? 0 : 1);
  for (std::size_t n = 0; n < std::min(count, first.locals.size()); ++n)
    first.locals[n] = {{parameter(n)}, n > 0 || method.flags.is_static()};
  Definitions domain{*this, file};
  Frames frames(domain, file, code_, first);
  is_understood_ = trace.empty() ? frames.solve() : frames.follow(trace);
  for (std::size_t at = 0; at < operands_.size(); ++at) {
    if (!is_understood_) std::ranges::fill(operands_[at], Word{{kUnknownDef}});
    for (const std::size_t next : successors(at))
      if (next <= at) back_edges_.emplace_back(next, at);
  }
}

const std::vector<Operand>& Flow::uses(Def def) const {
  if (uses_.empty())
    for (std::size_t at = 0; at < operands_.size(); ++at)
      for (std::size_t word = 0; word < operands_[at].size(); ++word)
        for (const Def one : operands_[at][word].defs) uses_[one].push_back({at, word});
  return uses_[def];
}

std::vector<std::size_t> Flow::successors(std::size_t at) const {
  const Instruction& i = code_.instructions[at];
  std::vector<std::size_t> all;
  for (const classfile::Pc to : targets(i)) all.push_back(code_.index_of(to));
  if (goes_on(i) && at + 1 < code_.instructions.size()) all.push_back(at + 1);
  for (const classfile::ExceptionHandler& h : code_.handlers)
    if (h.start_pc <= i.pc && i.pc < h.end_pc) all.push_back(code_.index_of(h.handler_pc));
  return all;
}

bool Flow::is_in_loop(std::size_t at) const {
  return !is_understood_ || std::ranges::any_of(back_edges_, [&](const auto& edge) {
    return edge.first <= at && at <= edge.second;
  });
}

}  // namespace heapsum::analysis
