// SPDX-License-Identifier: Apache-2.0
#include "step.hpp"

#include <array>

#include <heapsum/classfile/verify.hpp>

namespace heapsum::assumptions::held {

namespace {

using classfile::FieldType;
using classfile::TypeKind;

constexpr std::size_t kMostWaiting = 1000;  // states

/// In the order of iaload to saload, which is that of all typed instructions.
constexpr std::array<FieldType, 8> kTypes{{{TypeKind::int_, 0, {}},
                                           {TypeKind::long_, 0, {}},
                                           {TypeKind::float_, 0, {}},
                                           {TypeKind::double_, 0, {}},
                                           {TypeKind::reference, 0, kObject},
                                           {TypeKind::byte, 0, {}},
                                           {TypeKind::char_, 0, {}},
                                           {TypeKind::short_, 0, {}}}};

}  // namespace

void Step::instruction() {
  const Activation& in = s_.calls.back();
  const Instruction& i = in.place.method->code->instructions[in.at];
  const Opcode op = family(i.opcode);
  if (op == Opcode::jsr || op == Opcode::ret) return nest_.give_up();
  if (is_within(op, Opcode::ireturn, Opcode::return_)) return leave(op);
  if (is_call(op)) return call(std::get<classfile::MethodRef>(named(i)), op);
  if (!targets(i).empty()) return branch(i, op);
  straight(i, op);
  if (op != Opcode::athrow) go_on(std::move(s_));
}

void Step::straight(const Instruction& i, Opcode op) {
  if (op == Opcode::nop) return;
  if (op <= Opcode::ldc2_w) return constant(i, op);
  if (op == Opcode::iinc || std::holds_alternative<classfile::Local>(i.operand))
    return variable(i, op);
  if (op <= Opcode::sastore) return element(op);
  if (op <= Opcode::swap) return shuffle(op);
  if (op <= Opcode::lxor) return arithmetic(op);
  if (op <= Opcode::dcmpg) return conversion(op);
  if (op <= Opcode::putfield) return field(std::get<classfile::FieldRef>(named(i)), op);
  if (op == Opcode::invokedynamic) return call_site(std::get<classfile::InvokeDynamic>(named(i)));
  object(i, op);
}

const classfile::Constant& Step::named(const Instruction& i) const {
  return s_.calls.back()
      .place.owner->file->pool[std::get<classfile::PoolOperand>(i.operand).constant];
}

void Step::go_on(State state) {
  ++state.calls.back().at;
  next_.push_back(std::move(state));
}

void Step::jump(State state, classfile::Pc to) {
  Activation& in = state.calls.back();
  in.at = in.place.method->code->index_of(to);
  next_.push_back(std::move(state));
}

/// Each handler around it may catch it, or none does.
void Step::may_throw() {
  s_.publish();
  for (std::size_t depth = 0; depth < s_.calls.size(); ++depth) {
    const Activation& in = s_.calls[depth];
    const classfile::Code& code = *in.place.method->code;
    const classfile::Pc pc = code.instructions[in.at].pc;
    for (const classfile::ExceptionHandler& h : code.handlers) {
      if (pc < h.start_pc || pc >= h.end_pc) continue;
      if (next_.size() > kMostWaiting) return nest_.give_up();
      State caught = s_;
      caught.calls.resize(depth + 1, in);
      caught.words.resize(in.base + classfile::used_locals(*in.place.method));
      caught.push(caught.values.add({0, 0}));
      jump(std::move(caught), h.handler_pc);
    }
  }
}

void Step::check(Id a, Comparison c, Id b) {
  Values pair = s_.values.of({a, b});
  assume(pair, 1, opposite(c), 2);
  if (pair.is_empty()) return;
  Step failing(nest_, s_, next_);
  assume(failing.s_.values, a, opposite(c), b);
  failing.may_throw();
  assume(s_.values, a, c, b);
}

Id Step::new_array(Id length) {
  check(length, Comparison::not_less, kZero);
  const Id array = s_.values.add(kNotNull);
  s_.values.equal(array, length);
  s_.values.is_new(array);
  return array;
}

void Step::constant(const Instruction& i, Opcode op) {
  const auto number = [&](std::int64_t n) { s_.push(s_.values.add({n, n})); };
  if (op == Opcode::aconst_null) return number(kNull.low);
  if (op == Opcode::lconst_0 || op == Opcode::dconst_0) return s_.push(kTypes[1]);
  if (op == Opcode::fconst_0) return s_.push(kNothing);
  if (const auto* given = std::get_if<classfile::Immediate>(&i.operand))
    return number(given->value);
  const classfile::Constant& c = named(i);
  if (std::holds_alternative<classfile::Dynamic>(c)) return nest_.give_up();
  if (i.opcode == Opcode::ldc2_w) return s_.push(kTypes[1]);
  const auto* integer = std::get_if<classfile::IntegerConstant>(&c);
  number(integer != nullptr ? integer->value : 0);
}

void Step::variable(const Instruction& i, Opcode op) {
  const std::size_t base = s_.calls.back().base;
  if (const auto* more = std::get_if<classfile::Increment>(&i.operand)) {
    Id& counter = s_.words[base + more->index];
    counter = computed(s_.values, counter, Opcode::iadd, s_.values.add({more->by, more->by}));
    return;
  }
  const std::size_t at = base + std::get<classfile::Local>(i.operand).index;
  const bool loads = op <= Opcode::aload;
  for (unsigned n = 0; n < kTypes[offset(loads ? Opcode::iload : Opcode::istore, op)].slots(); ++n)
    if (loads)
      s_.push(s_.words[at + n]);
    else
      s_.words[at + n] = s_.pop();
}

void Step::element(Opcode op) {
  const bool loads = op <= Opcode::saload;
  const FieldType& type = kTypes[offset(loads ? Opcode::iaload : Opcode::iastore, op)];
  if (!loads) s_.escape(s_.pop(type.slots()).front());
  const Id index = s_.pop(), array = s_.pop();
  check(index, Comparison::not_less, kZero);
  check(index, Comparison::less, array);
  if (op == Opcode::aastore) may_throw();
  if (loads) s_.push(type);
}

void Step::shuffle(Opcode op) {
  Words& all = s_.words;
  if (op <= Opcode::pop2) return all.resize(all.size() - 1 - offset(Opcode::pop, op));
  if (op == Opcode::swap) return std::swap(all.back(), all[all.size() - 2]);
  const Words copied = s_.pop(offset(Opcode::dup, op) / 3 + 1),
              passed = s_.pop(offset(Opcode::dup, op) % 3);
  for (const Words* part : {&copied, &passed, &copied})
    all.insert(all.end(), part->begin(), part->end());
}

void Step::arithmetic(Opcode op) {
  const FieldType& type =
      kTypes[op < Opcode::ishl ? offset(Opcode::iadd, op) % 4 : offset(Opcode::ishl, op) % 2];
  if (op == Opcode::ineg) return of_ints(kZero, Opcode::isub, s_.pop());
  if (is_within(op, Opcode::lneg, Opcode::dneg)) return;
  const Id b = s_.pop(is_within(op, Opcode::ishl, Opcode::lushr) ? 1 : type.slots()).front();
  if (op == Opcode::ldiv || op == Opcode::lrem) may_throw();
  if (is_followed(type)) of_ints(s_.pop(), op, b);
}

/// Arrays grow by `2 * n` and `n + n / 2`. Such a sum is right or negative: these are two states.
void Step::of_ints(Id a, Opcode op, Id b) {
  Values& v = s_.values;
  if (op == Opcode::idiv || op == Opcode::irem) check(b, Comparison::unequal, kZero);
  if (op == Opcode::irem || op == Opcode::iand) nest_.note_limits(v.range(b));
  if (v.is_empty()) return;
  if (op == Opcode::imul && v.range(a) == Range{2, 2}) std::swap(a, b);
  if ((op == Opcode::imul && v.range(b) == Range{2, 2}) ||
      (op == Opcode::ishl && v.range(b) == Range{1, 1}))
    return of_ints(a, Opcode::iadd, a);
  const Range x = v.range(a), y = v.range(b);
  const bool grows = op == Opcode::iadd && x.low >= 0 && y.low >= 0 && y.high > 1;
  if (!grows || x.high + y.high <= kInts.high) return s_.push(computed(v, a, op, b));
  State overflown = s_;
  overflown.push(overflown.values.add({kInts.low, -2}, zeros_of_sum(v, a, b)));
  go_on(std::move(overflown));
  s_.push(exact_sum(v, a, b));
}

/// And comparisons of what is no int.
void Step::conversion(Opcode op) {
  if (op >= Opcode::lcmp) {
    s_.pop(is_within(op, Opcode::fcmpl, Opcode::fcmpg) ? 2 : 4);
    return s_.push(s_.values.add({-1, 1}));
  }
  if (op >= Opcode::i2b)
    return s_.push(narrowed(
        s_.values, s_.pop(),
        range_of(kTypes[offset(Opcode::i2b, op) + offset(Opcode::iaload, Opcode::baload)])));
  // From each of four types to the three others.
  const std::size_t from = offset(Opcode::i2l, op) / 3, to = offset(Opcode::i2l, op) % 3;
  s_.pop(kTypes[from].slots());
  s_.push(kTypes[to < from ? to : to + 1]);
}

void Step::object(const Instruction& i, Opcode op) {
  switch (op) {
    case Opcode::new_:
      initialise(std::string(std::get<classfile::ClassConstant>(named(i)).name));
      s_.push(s_.values.add({0, 0}));
      return s_.values.is_new(s_.words.back());
    case Opcode::newarray:
    case Opcode::anewarray: return s_.push(new_array(s_.pop()));
    case Opcode::multianewarray:
      may_throw();
      return s_.push(
          new_array(s_.pop(std::get<classfile::MultiNewArray>(i.operand).dimensions).front()));
    case Opcode::arraylength: return check_object(s_.words.back());  // it counts as its length
    case Opcode::checkcast: return may_throw();
    case Opcode:: instanceof: s_.pop(); return s_.push(s_.values.add({0, 1}));
    case Opcode::athrow: s_.escape(s_.pop()); return may_throw();
    default: s_.pop(); return may_throw();  // monitors
  }
}

void Step::branch(const Instruction& i, Opcode op) {
  const bool asks_null = op == Opcode::ifnull || op == Opcode::ifnonnull;
  if (!asks_null && op > Opcode::if_icmple) {
    s_.pop(op == Opcode::goto_ ? 0 : goes_on(i) ? 2 : 1);
    if (targets(i).size() > kMostWaiting) return nest_.give_up();
    for (const classfile::Pc to : targets(i)) jump(s_, to);
    if (goes_on(i)) go_on(std::move(s_));
    return;
  }
  const Id b = asks_null || op <= Opcode::ifle ? kZero : s_.pop(), a = s_.pop();
  const Comparison c = !asks_null ? static_cast<Comparison>(offset(Opcode::ifeq, op) % 6)
                       : op == Opcode::ifnull ? Comparison::less
                                              : Comparison::not_less;
  for (const Id side : {a, b}) nest_.note_limits(s_.values.range(side));
  State jumping = s_;
  assume(jumping.values, a, c, b);
  jump(std::move(jumping), targets(i).front());
  assume(s_.values, a, opposite(c), b);
  go_on(std::move(s_));
}

}  // namespace heapsum::assumptions::held
