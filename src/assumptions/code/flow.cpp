// SPDX-License-Identifier: Apache-2.0
#include "flow.hpp"

#include <algorithm>
#include <map>

#include <heapsum/classfile/verify.hpp>

#include "library.hpp"

namespace heapsum::assumptions {

namespace {

using classfile::Instruction;
using classfile::Opcode;

constexpr std::size_t kMostFlowWork = 20'000'000;  // words that are merged

bool gives_object(const classfile::ClassFile& file, const Instruction& i) {
  const Opcode op = family(i.opcode);
  if (is_call(op)) return never_returns_null(called(file, i));
  if (op == Opcode::ldc)
    return !std::holds_alternative<classfile::Dynamic>(
        file.pool[std::get<classfile::PoolOperand>(i.operand).constant]);
  return is_within(op, Opcode::invokedynamic, Opcode::anewarray) || op == Opcode::multianewarray;
}

}  // namespace

/// A frame is the local variables followed by the stack. Frames are kept only where jumps and handlers arrive.
class Flow::Solver {
 public:
  Solver(Flow& flow, const classfile::ClassFile& file, const classfile::Method& method)
      : flow_(flow), file_(file), code_(*method.code), locals_(classfile::used_locals(method)) {
    Frame first(locals_);
    const std::size_t count = method.type->parameter_slots() + (method.flags.is_static() ? 0 : 1);
    for (std::size_t n = 0; n < std::min(count, locals_); ++n)
      first[n] = {{parameter(n)}, n > 0 || method.flags.is_static()};
    arrive(0, first);
  }

  bool solve() {
    std::vector<bool> is_target(code_.instructions.size());
    for (const Instruction& i : code_.instructions)
      for (const classfile::Pc to : targets(i)) is_target[code_.index_of(to)] = true;
    while (!waiting_.empty() && is_right_) {
      std::size_t at = waiting_.extract(waiting_.begin()).value();
      frame_ = frames_.at(at);
      while (step(at) && ++at < is_target.size())
        if (is_target[at]) {
          arrive(at, frame_);
          break;
        }
    }
    return is_right_;
  }

  bool follow(const Trace& trace) {
    frame_ = frames_.at(0);
    for (const std::size_t at : trace) step(at);
    return is_right_;
  }

 private:
  using Frame = std::vector<Word>;

  static bool merge(Word& into, const Word& more) {
    const std::size_t before = into.defs.size();
    into.defs.insert(more.defs.begin(), more.defs.end());
    const bool had_null = std::exchange(into.may_be_null, into.may_be_null || more.may_be_null);
    return into.defs.size() > before || had_null != into.may_be_null;
  }

  void arrive(std::size_t at, const Frame& frame) {
    const auto [known, is_new] = frames_.try_emplace(at, frame);
    is_right_ &= known->second.size() == frame.size() && (work_ += frame.size()) < kMostFlowWork;
    bool is_changed = is_new;
    for (std::size_t n = 0; is_right_ && n < frame.size(); ++n)
      is_changed |= merge(known->second[n], frame[n]);
    if (is_changed) waiting_.insert(at);
  }

  Frame pop(std::size_t count) {
    is_right_ &= frame_.size() >= locals_ + count;
    if (!is_right_) return Frame(count);
    Frame top(frame_.end() - static_cast<std::ptrdiff_t>(count), frame_.end());
    frame_.resize(frame_.size() - count);
    return top;
  }
  void push(const Frame& words) { frame_.insert(frame_.end(), words.begin(), words.end()); }

  /// Only a parameter is the same object wherever it occurs, so only that is refined.
  static Frame checked(Frame frame, const Word& word) {
    if (word.defs.size() != 1 || *word.defs.begin() >= 0 || word.is(kUnknownDef)) return frame;
    for (Word& other : frame) other.may_be_null &= other.defs != word.defs;
    return frame;
  }

  bool move_words(const Instruction& i, Opcode op) {
    if (const auto* local = std::get_if<classfile::Local>(&i.operand)) {
      const bool loads = op <= Opcode::aload;
      const std::size_t kind = offset(loads ? Opcode::iload : Opcode::istore, op);
      const std::size_t width = kind == 1 || kind == 3 ? 2 : 1;
      is_right_ &= op != Opcode::ret && local->index + width <= locals_;
      if (!is_right_) return true;
      const auto first = static_cast<std::ptrdiff_t>(local->index);
      if (loads) push(Frame(frame_.begin() + first, frame_.begin() + first + (width == 2 ? 2 : 1)));
      if (const Frame top = pop(loads ? 0 : width); !loads)
        std::ranges::copy(top, frame_.begin() + first);
    } else if (op == Opcode::pop || op == Opcode::pop2) {
      pop(op == Opcode::pop ? 1 : 2);
    } else if (op == Opcode::swap) {
      const Frame top = pop(2);
      push({top[1], top[0]});
    } else if (is_within(op, Opcode::dup, Opcode::dup2_x2)) {
      const Frame copied = pop(offset(Opcode::dup, op) / 3 + 1);
      const Frame passed = pop(offset(Opcode::dup, op) % 3);
      for (const Frame* part : {&copied, &passed, &copied}) push(*part);
    } else {
      return op == Opcode::checkcast;
    }
    return true;
  }

  /// Returns whether the next instruction follows.
  bool step(std::size_t at) {
    const Instruction& i = code_.instructions[at];
    const Opcode op = family(i.opcode);
    for (const classfile::ExceptionHandler& h : code_.handlers) {
      if (i.pc < h.start_pc || i.pc >= h.end_pc) continue;
      Frame caught(frame_.begin(), frame_.begin() + static_cast<std::ptrdiff_t>(locals_));
      caught.push_back({{kUnknownDef}, false});
      arrive(code_.index_of(h.handler_pc), caught);
    }
    is_right_ &= op != Opcode::jsr;
    if (!is_right_ || move_words(i, op)) return is_right_;
    if (const auto* by = std::get_if<classfile::Increment>(&i.operand)) {
      flow_.operands_[at] = {std::exchange(frame_[by->index], {{static_cast<Def>(at)}})};
      return true;
    }
    const classfile::StackEffect effect = stack_effect(file_, i);
    const Frame taken = pop(effect.takes);
    flow_.operands_[at] = taken;
    const bool checks = op == Opcode::invokestatic && is_null_check(called(file_, i));
    if (checks) push({{taken[0].defs, false}});
    if (!checks) push(Frame(effect.puts, {{static_cast<Def>(at)}, !gives_object(file_, i)}));
    for (const classfile::Pc to : targets(i))
      arrive(code_.index_of(to), op == Opcode::ifnonnull ? checked(frame_, taken[0]) : frame_);
    if (checks || op == Opcode::ifnull) frame_ = checked(std::move(frame_), taken[0]);
    return is_right_ && goes_on(i);
  }

  Flow& flow_;
  const classfile::ClassFile& file_;
  const classfile::Code& code_;
  const std::size_t locals_;
  std::map<std::size_t, Frame> frames_{};
  std::set<std::size_t> waiting_{};
  Frame frame_{};
  std::size_t work_ = 0;
  bool is_right_ = true;
};

Flow::Flow(const classfile::ClassFile& file, const classfile::Method& method, const Trace& trace)
    : code_(*method.code) {
  for (const Instruction& i : code_.instructions)
    operands_.emplace_back(stack_effect(file, i).takes);
  Solver solver(*this, file, method);
  is_understood_ = trace.empty() ? solver.solve() : solver.follow(trace);
  for (std::size_t at = 0; at < operands_.size(); ++at) {
    if (!is_understood_) std::ranges::fill(operands_[at], Word{{kUnknownDef}});
    for (const std::size_t next : successors(at))
      if (next <= at) back_edges_.emplace_back(next, at);
  }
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

}  // namespace heapsum::assumptions
