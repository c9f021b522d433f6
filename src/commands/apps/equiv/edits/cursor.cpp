// SPDX-License-Identifier: Apache-2.0
#include "cursor.hpp"

#include <algorithm>
#include <array>

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::equiv {

namespace {

using classfile::Opcode;
using Words = std::vector<ValueNumber>;

constexpr std::size_t kMostSilentSteps = 10'000, kMostHelpers = 6;

Opcode next_opcode(const Cursor& c) { return family(c.frames.back().instruction().opcode); }

classfile::StackEffect next_effect(const Cursor& c) {
  if (next_opcode(c) == Opcode::checkcast) return {1, 1};
  return stack_effect(*c.frames.back().file, c.frames.back().instruction());
}

/// Requires verified code, as does all that follows.
Words top_words(const Cursor& c, std::size_t count) {
  const Words& stack = c.frames.back().stack;
  HS_CHECK(count <= stack.size());
  return {stack.end() - static_cast<std::ptrdiff_t>(count), stack.end()};
}

Words pop_words(Cursor& c, std::size_t count) {
  Words top = top_words(c, count);
  c.frames.back().stack.resize(c.frames.back().stack.size() - count);
  return top;
}

/// Ends an instruction that does not jump.
void leave_words(Cursor& c, const Words& words) {
  Activation& top = c.frames.back();
  top.stack.insert(top.stack.end(), words.begin(), words.end());
  ++top.at;
}

void jump_to(Cursor& c, classfile::Pc target) {
  Activation& top = c.frames.back();
  c.has_looped = c.has_looped || target <= top.instruction().pc;
  top.at = top.code->index_of(target);
}

/// `left` is less than `right`, or they are equal.
struct BranchTest {
  bool is_less, jumps_if;
  ValueNumber left, right;
  std::size_t words;
};

std::optional<BranchTest> next_test(const Cursor& c) {
  const Opcode op = next_opcode(c);
  const bool is_of_null = op == Opcode::ifnull || op == Opcode::ifnonnull;
  if (!is_of_null && !is_within(op, Opcode::ifeq, Opcode::if_acmpne)) return {};
  const std::size_t relation =
      offset(is_of_null ? Opcode::ifnull : Opcode::ifeq, op) % 6;  // eq ne lt ge gt le
  const std::size_t count = is_within(op, Opcode::if_icmpeq, Opcode::if_acmpne) ? 2 : 1;
  Words words = top_words(c, count);
  words.push_back(is_of_null ? ValueNumbers::kNull : 0);
  if (relation >= 4 || (relation < 2 && words[0] > words[1])) std::swap(words[0], words[1]);
  return BranchTest{relation >= 2, relation % 2 == 0, words[0], words[1], count};
}

Cursor after_test(Cursor c, const BranchTest& test, bool holds) {
  pop_words(c, test.words);
  if (holds == test.jumps_if)
    jump_to(c, targets(c.frames.back().instruction())[0]);
  else
    leave_words(c, {});
  return c;
}

bool move_words(Cursor& c) {
  struct Shuffle {
    std::size_t takes;
    std::string_view puts;
  };
  constexpr auto kShuffles = std::to_array<Shuffle>(  // from pop to swap
      {{1, ""},
       {2, ""},
       {1, "00"},
       {2, "101"},
       {3, "2012"},
       {2, "0101"},
       {3, "12012"},
       {4, "230123"},
       {2, "10"}});
  const Opcode op = next_opcode(c);
  Words puts;
  if (is_within(op, Opcode::pop, Opcode::swap)) {
    const Shuffle& shuffle = kShuffles[offset(Opcode::pop, op)];
    const Words taken = pop_words(c, shuffle.takes);
    for (const char n : shuffle.puts) puts.push_back(taken[static_cast<std::size_t>(n - '0')]);
  } else if (const auto* local =
                 std::get_if<classfile::Local>(&c.frames.back().instruction().operand)) {
    const auto slot = c.frames.back().locals.begin() + local->index;
    const bool is_load = is_within(op, Opcode::iload, Opcode::aload);
    const std::size_t width = 1 + offset(is_load ? Opcode::iload : Opcode::istore, op) % 2;
    if (is_load)
      puts.assign(width, *slot);
    else
      std::ranges::copy(pop_words(c, width), slot);
  } else {
    return false;
  }
  leave_words(c, puts);
  return true;
}

/// The result depends only on the arguments, and nothing is thrown.
bool is_computation(const Cursor& c) {
  const Opcode op = next_opcode(c);
  const Activation& top = c.frames.back();
  if (op == Opcode::ldc || op == Opcode::ldc2_w) {
    const classfile::Constant& constant =
        top.file->pool[std::get<classfile::PoolOperand>(top.instruction().operand).constant];
    return !std::holds_alternative<classfile::ClassConstant>(constant) &&
           !std::holds_alternative<classfile::Dynamic>(constant);
  }
  if (op == Opcode::idiv || op == Opcode::irem || op == Opcode::ldiv || op == Opcode::lrem)
    return top.stack.back() != 0 && top.stack.back() < ValueNumbers::kNull;
  return is_within(op, Opcode::lconst_0, Opcode::dconst_1) ||
         is_within(op, Opcode::iadd, Opcode::dcmpg);
}

/// A read of a field of `this` cannot fail, and has the same result until the heap changes.
bool read_own_field(Cursor& c, ValueNumbers& numbers) {
  const Activation& top = c.frames.back();
  if (next_opcode(c) != Opcode::getfield || top.stack.back() != ValueNumbers::kThis) return false;
  const MemberName name = named_by(field_of(*top.file, top.instruction()));
  const auto field = std::ranges::find_if(
      top.file->fields, [&](const classfile::Field& f) { return member_of(*top.file, f) == name; });
  if (field == top.file->fields.end() || field->flags.is_volatile() || field->flags.is_static())
    return false;
  Operation read = c.operation(numbers);
  if (c.is_constructing || !field->flags.is_final()) read.push_back(c.heap);
  pop_words(c, 1);
  leave_words(c, Words(field->type.slots(), numbers.of(read)));
  return true;
}

bool compute_word(Cursor& c, ValueNumbers& numbers) {
  const Opcode op = next_opcode(c);
  const classfile::Operand& operand = c.frames.back().instruction().operand;
  if (op == Opcode::aconst_null) {
    leave_words(c, {ValueNumbers::kNull});
  } else if (op == Opcode::iconst_0 || op == Opcode::bipush || op == Opcode::sipush) {
    leave_words(c, {std::get<classfile::Immediate>(operand).value});
  } else if (const auto* step = std::get_if<classfile::Increment>(&operand)) {
    ValueNumber& local = c.frames.back().locals[step->index];
    local = numbers.of({static_cast<std::int64_t>(Opcode::iadd), local, step->by});
    leave_words(c, {});
  } else if (is_computation(c)) {
    const Words result(next_effect(c).puts, numbers.of(c.operation(numbers)));
    pop_words(c, next_effect(c).takes);
    leave_words(c, result);
  } else {
    return read_own_field(c, numbers);
  }
  return true;
}

bool pass_control(Cursor& c, const Cursor::Helper& helper) {
  const Opcode op = next_opcode(c);
  if (op == Opcode::goto_) {
    jump_to(c, targets(c.frames.back().instruction())[0]);
  } else if (const auto test = next_test(c)) {
    if (std::max(test->left, test->right) > ValueNumbers::kThis) return false;
    c = after_test(c, *test, test->is_less ? test->left < test->right : test->left == test->right);
  } else if (is_within(op, Opcode::ireturn, Opcode::return_) && c.frames.size() > 1) {
    const Words result = pop_words(c, next_effect(c).takes);
    c.frames.pop_back();
    leave_words(c, result);
  } else {
    auto callee = is_call(op) ? helper(c.frames.back()) : std::nullopt;
    if (!callee || c.frames.size() > kMostHelpers ||
        std::ranges::count(c.frames, callee->code, &Activation::code) > 0)
      return false;
    callee->locals = top_words(c, next_effect(c).takes);
    if (op != Opcode::invokestatic && callee->locals[0] != ValueNumbers::kThis)
      return false;  // it may be null
    pop_words(c, callee->locals.size());
    callee->locals.resize(callee->code->max_locals, ValueNumbers::kUnset);
    c.frames.push_back(*std::move(callee));
  }
  return true;
}

void add_handlers(Cursor c, ValueNumber thrown, std::vector<Cursor::Exit>& all) {
  for (; !c.frames.empty(); c.frames.pop_back()) {
    Activation& top = c.frames.back();
    top.stack = {thrown};
    for (const classfile::ExceptionHandler& h : top.code->handlers) {
      if (top.instruction().pc < h.start_pc || top.instruction().pc >= h.end_pc) continue;
      all.push_back({h.catch_type.value_or("java/lang/Throwable"), c});
      jump_to(all.back().cursor, h.handler_pc);
    }
  }
}

}  // namespace

void Cursor::advance(ValueNumbers& numbers, const Helper& helper) {
  for (std::size_t steps = 0; steps < kMostSilentSteps; ++steps) {
    const Opcode op = next_opcode(*this);
    if (op == Opcode::jsr || op == Opcode::ret) break;
    if (op == Opcode::nop)
      leave_words(*this, {});
    else if (!move_words(*this) && !compute_word(*this, numbers) && !pass_control(*this, helper))
      return;
  }
  is_lost = true;
}

Operation Cursor::operation(ValueNumbers& numbers) const {
  if (const auto test = next_test(*this))
    return {static_cast<std::int64_t>(test->is_less ? Opcode::iflt : Opcode::ifeq), test->left,
            test->right};
  const Activation& top = frames.back();
  const classfile::Code one =
      imported({0, 0, 0, {top.instruction()}, {}, {}, {}}, {*top.file}, numbers.constants);
  Operation all{static_cast<std::int64_t>(next_opcode(*this))};
  for (const Words& part :
       {operands_of(one.instructions[0]), top_words(*this, next_effect(*this).takes)})
    all.insert(all.end(), part.begin(), part.end());
  return all;
}

std::vector<Cursor::Exit> Cursor::exits(ValueNumber result) const {
  if (const auto test = next_test(*this))
    return {{{}, after_test(*this, *test, true)}, {{}, after_test(*this, *test, false)}};
  const classfile::Instruction& i = frames.back().instruction();
  std::vector<Exit> all;
  Cursor next = *this;
  next.heap = result;
  const Words taken = pop_words(next, next_effect(next).takes);
  for (const classfile::Pc target : targets(i))
    jump_to(all.emplace_back(Exit{{}, next}).cursor, target);
  if (goes_on(i) || i.opcode == Opcode::athrow) add_handlers(next, result, all);
  if (!goes_on(i)) return all;
  leave_words(next, i.opcode == Opcode::checkcast ? taken : Words(next_effect(next).puts, result));
  all.push_back({{}, std::move(next)});
  return all;
}

}  // namespace heapsum::equiv
