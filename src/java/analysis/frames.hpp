// SPDX-License-Identifier: Apache-2.0
// Steps the local variables and the operand stack of a method, for any domain of values.
//
// Loads, stores, stack shuffles and casts only move words. The domain says what each other instruction computes:
//
//   Word                                 the value of one word; a long or a double has two
//   kJoinsEverywhere                     frames are joined at each instruction, and not only where jumps arrive
//   join(into, more)                     returns whether `into` has changed
//   caught()                             the exception at a handler
//   loaded(frame, local, n)              word n of a local variable, as a load pushes it
//   visit(at, frame)                     sees the frame before an instruction
//   compute(at, taken, frame)            pushes the instruction's result; its operands are popped already
//   along(at, exit, taken, frame)        refines the frame on one exit of a branch
#pragma once

#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::analysis {

enum class Exit : std::uint8_t { jump, next };

template <typename Word>
struct Frame {
  std::vector<Word> locals{}, stack{};

  void push(const std::vector<Word>& words) {
    stack.insert(stack.end(), words.begin(), words.end());
  }
};

template <typename Domain>
class Frames {
 public:
  using Words = std::vector<typename Domain::Word>;
  using State = Frame<typename Domain::Word>;

  Frames(Domain& domain, const classfile::ClassFile& file, const classfile::Code& code,
         const State& first)
      : domain_(domain), file_(file), code_(code) {
    arrive(0, first);
  }

  /// Reaches the fixed point. Returns false for ill-formed code, subroutines and huge methods.
  bool solve() {
    std::vector<bool> is_join(code_.instructions.size(), Domain::kJoinsEverywhere);
    for (const classfile::Instruction& i : code_.instructions)
      for (const classfile::Pc to : targets(i)) is_join[code_.index_of(to)] = true;
    while (!waiting_.empty() && is_right_) {
      std::size_t at = waiting_.extract(waiting_.begin()).value();
      frame_ = frames_.at(at);
      while (step(at) && ++at < is_join.size())
        if (is_join[at]) {
          arrive(at, frame_);
          break;
        }
    }
    return is_right_;
  }

  /// Steps only these instructions, in their order.
  bool follow(const std::vector<std::size_t>& trace) {
    frame_ = frames_.at(0);
    for (const std::size_t at : trace) step(at);
    return is_right_;
  }

 private:
  using Opcode = classfile::Opcode;
  static constexpr std::size_t kMostJoinedWords = 20'000'000;

  void arrive(std::size_t at, const State& frame) {
    const auto [known, is_new] = frames_.try_emplace(at, frame);
    work_ += frame.locals.size() + frame.stack.size();
    is_right_ &= known->second.stack.size() == frame.stack.size() && work_ < kMostJoinedWords;
    bool is_changed = is_new;
    for (const auto part : {&State::locals, &State::stack})
      for (std::size_t n = 0; is_right_ && !is_new && n < (frame.*part).size(); ++n)
        is_changed |= Domain::join((known->second.*part)[n], (frame.*part)[n]);
    if (is_changed) waiting_.insert(at);
  }

  Words pop(std::size_t count) {
    Words& stack = frame_.stack;
    is_right_ &= stack.size() >= count;
    if (!is_right_) return Words(count);
    Words top(std::move_iterator(stack.end() - static_cast<std::ptrdiff_t>(count)),
              std::move_iterator(stack.end()));
    stack.resize(stack.size() - count);
    return top;
  }

  void move_local(Opcode op, std::uint16_t local) {
    const bool loads = op <= Opcode::aload;
    const std::size_t kind = offset(loads ? Opcode::iload : Opcode::istore, op);
    const std::size_t width = kind == 1 || kind == 3 ? 2 : 1;
    is_right_ &= op != Opcode::ret && local + width <= frame_.locals.size();
    if (is_right_ && !loads) std::ranges::move(pop(width), frame_.locals.begin() + local);
    for (std::size_t n = 0; is_right_ && loads && n < width; ++n)
      frame_.stack.push_back(Domain::loaded(frame_, local, n));
  }

  /// Returns whether the instruction only moves words.
  bool move_words(const classfile::Instruction& i, Opcode op) {
    if (const auto* local = std::get_if<classfile::Local>(&i.operand)) {
      move_local(op, local->index);
    } else if (op == Opcode::pop || op == Opcode::pop2) {
      pop(op == Opcode::pop ? 1 : 2);
    } else if (op == Opcode::swap) {
      const Words top = pop(2);
      frame_.push({top[1], top[0]});
    } else if (is_within(op, Opcode::dup, Opcode::dup2_x2)) {
      const Words copied = pop(offset(Opcode::dup, op) / 3 + 1);
      const Words passed = pop(offset(Opcode::dup, op) % 3);
      for (const Words* part : {&copied, &passed, &copied}) frame_.push(*part);
    } else {
      return op == Opcode::checkcast;
    }
    return true;
  }

  /// Returns whether the next instruction follows.
  bool step(std::size_t at) {
    const classfile::Instruction& i = code_.instructions[at];
    const Opcode op = family(i.opcode);
    domain_.visit(at, frame_);
    for (const classfile::ExceptionHandler& h : code_.handlers)
      if (h.start_pc <= i.pc && i.pc < h.end_pc)
        arrive(code_.index_of(h.handler_pc), {frame_.locals, {Domain::caught()}});
    const auto* increment = std::get_if<classfile::Increment>(&i.operand);
    is_right_ &= op != Opcode::jsr &&
                 (!Domain::kJoinsEverywhere || frame_.stack.size() <= code_.max_stack) &&
                 (increment == nullptr || increment->index < frame_.locals.size());
    if (!is_right_ || move_words(i, op)) return is_right_;
    const Words taken = pop(increment != nullptr ? 0 : stack_effect(file_, i).takes);
    domain_.compute(at, taken, frame_);
    for (const classfile::Pc to : targets(i)) {
      State there = frame_;
      domain_.along(at, Exit::jump, taken, there);
      arrive(code_.index_of(to), there);
    }
    domain_.along(at, Exit::next, taken, frame_);
    return is_right_ && goes_on(i);
  }

  Domain& domain_;
  const classfile::ClassFile& file_;
  const classfile::Code& code_;
  std::map<std::size_t, State> frames_{};
  std::set<std::size_t> waiting_{};
  State frame_{};
  std::size_t work_ = 0;
  bool is_right_ = true;
};

}  // namespace heapsum::analysis
