// SPDX-License-Identifier: Apache-2.0
#include <heapsum/programs/data_flow.hpp>

#include <algorithm>
#include <set>
#include <utility>

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::programs {

namespace {

using classfile::Instruction;
using classfile::is_within;
using classfile::Opcode;

constexpr std::size_t kMostFlowWords = 1'000'000;  // of all frames of a method

struct FlowWord {
  ValueOrigin origin{};
  std::optional<std::uint16_t> local{};  // it was loaded from there
  bool operator==(const FlowWord&) const = default;
};
using FlowWords = std::vector<FlowWord>;

bool is_constant(const ValueOrigin& o) {
  return o.producer != nullptr && is_within(o.producer->opcode, Opcode::iconst_m1, Opcode::ldc2_w);
}

bool keeps_value(const classfile::ClassFile& c, const Instruction& i) {
  if (is_within(i.opcode, Opcode::i2l, Opcode::i2s)) return true;
  if (i.opcode != Opcode::invokevirtual) return false;
  const classfile::MethodRef& m = called(c, i);
  return m.owner.name.starts_with("java/lang/") && m.type->returns &&
         m.name == java_name(*m.type->returns) + "Value";
}

/// An iterator counts as an element, since it has the same containers.
bool takes_element(const classfile::ClassFile& c, const Instruction& i) {
  if (is_within(i.opcode, Opcode::iaload, Opcode::saload)) return true;
  if (i.opcode != Opcode::invokevirtual && i.opcode != Opcode::invokeinterface) return false;
  const classfile::MethodRef& m = called(c, i);
  return m.owner.name.starts_with("java/util/") &&
         (m.name == "get" || m.name == "iterator" || m.name == "next");
}

PositionSamples samples_of(const Instruction& i) {
  const auto* number = std::get_if<classfile::Immediate>(&i.operand);
  return number != nullptr ? PositionSamples::constant(number->value) : PositionSamples::length();
}

enum class FlowEdge : std::uint8_t { jump, next };

/// Returns whether `into` has changed.
bool join_words(FlowWords& into, const FlowWords& other) {
  bool has_changed = false;
  for (std::size_t n = 0; n < std::min(into.size(), other.size()); ++n) {
    if (into[n] == other[n]) continue;
    ValueOrigin joined = into[n].origin;
    const ValueOrigin& o = other[n].origin;
    if (joined.parameter != o.parameter || joined.producer != o.producer) {
      joined.parameter.reset();
      joined.producer = nullptr;
    }
    joined.is_scaled |= o.is_scaled;
    joined.samples.join(o.samples);
    joined.from |= o.from;
    joined.summands |= o.summands;
    joined.element_of |= o.element_of;
    has_changed |= std::exchange(into[n].origin, joined) != joined;
  }
  return has_changed;
}

/// The code need not be verified, so words that are missing have no origin.
struct FlowFrame {
  FlowWords locals{}, stack{};

  FlowWord& local(std::size_t index) {
    locals.resize(std::max(locals.size(), index + 1));
    return locals[index];
  }

  FlowWords pop(std::size_t count) {
    FlowWords all(count);
    for (; count > 0 && !stack.empty(); stack.pop_back()) all[--count] = stack.back();
    return all;
  }

  void push(const FlowWords& words) { stack.insert(stack.end(), words.begin(), words.end()); }

  void step(const classfile::ClassFile& c, const Instruction& i) {
    const Opcode op = family(i.opcode);
    if (is_within(op, Opcode::iload, Opcode::aload)) {
      const std::uint16_t index = std::get<classfile::Local>(i.operand).index;
      push(FlowWords(op == Opcode::lload || op == Opcode::dload ? 2 : 1,
                     {local(index).origin, index}));
    } else if (is_within(op, Opcode::istore, Opcode::astore)) {
      local(std::get<classfile::Local>(i.operand).index) =
          pop(op == Opcode::lstore || op == Opcode::dstore ? 2 : 1)[0];
    } else if (op == Opcode::iinc) {
      const auto [index, by] = std::get<classfile::Increment>(i.operand);
      ValueOrigin& counter = local(index).origin;
      counter.is_scaled = true;
      counter.samples = counter.samples.combined(Opcode::iadd, PositionSamples::constant(by));
    } else if (is_within(op, Opcode::pop, Opcode::swap)) {
      shuffle(op);
    } else if (op != Opcode::checkcast) {
      compute(c, i);
    }
  }

  void shuffle(Opcode op) {
    const bool is_copy = is_within(op, Opcode::dup, Opcode::dup2_x2);
    const FlowWords top = pop(op == Opcode::pop2 || (is_copy && op >= Opcode::dup2) ? 2 : 1);
    if (op < Opcode::dup) return;
    const FlowWords below = pop(is_copy ? offset(Opcode::dup, op) % 3 : 1);
    push(top);
    push(below);
    if (is_copy) push(top);
  }

  void compute(const classfile::ClassFile& c, const Instruction& i) {
    const auto [takes, puts] = stack_effect(c, i);
    const FlowWords taken = pop(takes);
    ValueOrigin result{.producer = &i, .samples = samples_of(i)};
    Parameters summands;
    for (const FlowWord& word : taken) {
      result.from |= word.origin.from;
      summands |= word.origin.summands;
    }
    for (const FlowWord& word : taken)
      if (is_comparison(i.opcode) && word.local && word.origin.is_scaled) {
        local(*word.local).origin.from |= result.from;
        local(*word.local).origin.summands |= summands;
      }
    if (i.opcode == Opcode::invokespecial && puts == 0 && !stack.empty())
      stack.back().origin.from |= result.from;  // the new object
    if (takes_element(c, i)) result.element_of = taken[0].origin.containers();
    if (keeps_value(c, i)) result = taken[0].origin;
    if (is_within(i.opcode, Opcode::iadd, Opcode::ddiv) ||
        is_within(i.opcode, Opcode::ishl, Opcode::lushr)) {
      const ValueOrigin &left = taken.front().origin, &right = taken.back().origin;
      const ValueOrigin& other = is_constant(right) ? left : right;
      if (is_constant(left) || is_constant(right))
        result = {other.parameter, other.producer, true, result.from};
      result.summands = summands;
      result.samples = left.samples.combined(i.opcode, right.samples);
    }
    push(FlowWords(puts, {result}));
  }
};

/// Narrows the samples of the locals that a branch compares to those that take the edge. `stack` is that before the branch.
FlowFrame along(FlowEdge edge, Opcode op, const FlowWords& stack, FlowFrame frame) {
  const bool has_two = op >= Opcode::if_icmplt;
  if (!is_comparison(op) || op == Opcode::lcmp || stack.size() < (has_two ? 2U : 1U)) return frame;
  FlowWord lesser = stack[stack.size() - (has_two ? 2 : 1)];
  FlowWord greater = has_two ? stack.back() : FlowWord{{.samples = PositionSamples::constant(0)}};
  // The opcodes come in the order <, >=, >, <=, so that each stands beside its negation.
  const auto relation =
      static_cast<unsigned>(offset(has_two ? Opcode::if_icmplt : Opcode::iflt, op)) ^
      (edge == FlowEdge::next ? 1U : 0U);
  if (relation == 1 || relation == 2) std::swap(lesser, greater);
  const int gap = relation % 2 == 0 ? 1 : 0;
  if (lesser.local)
    frame.local(*lesser.local).origin.samples.keep_below(greater.origin.samples, gap);
  if (greater.local)
    frame.local(*greater.local).origin.samples.keep_above(lesser.origin.samples, gap);
  return frame;
}

FlowFrame entry_frame(const classfile::Method& m) {
  FlowFrame frame{FlowWords(m.code->max_locals)};
  std::size_t index = m.flags.is_static() ? 0 : 1, numbers = 0;
  for (std::size_t n = 0; n < std::min(m.type->parameters.size(), Parameters().size()); ++n) {
    frame.local(index).origin = {
        .parameter = static_cast<std::uint8_t>(n),
        .from = Parameters().set(n),
        .summands = Parameters().set(n, !m.type->parameters[n].is_reference()),
        .samples = PositionSamples::argument(numbers)};
    if (!m.type->parameters[n].is_reference()) ++numbers;
    index += m.type->parameters[n].slots();
  }
  return frame;
}

}  // namespace

bool is_comparison(Opcode op) {
  return op == Opcode::lcmp || is_within(op, Opcode::iflt, Opcode::ifle) ||
         is_within(op, Opcode::if_icmplt, Opcode::if_icmple);
}

bool is_element_access(Opcode op) {
  return is_within(op, Opcode::iaload, Opcode::saload) ||
         is_within(op, Opcode::iastore, Opcode::sastore);
}

DataFlow::DataFlow(const classfile::ClassFile& c, const classfile::Method& m)
    : file_(&c), code_(&*m.code), stacks_(m.code->instructions.size()) {
  if (stacks_.size() * (std::size_t{code_->max_locals} + code_->max_stack) > kMostFlowWords) return;
  std::vector<std::optional<FlowFrame>> frames(stacks_.size());
  std::set<std::size_t> pending;
  const auto reach = [&](std::size_t n, const FlowFrame& frame) {
    if (n >= frames.size() || frame.stack.size() > code_->max_stack) return;
    bool has_changed = !frames[n];
    if (has_changed) frames[n] = frame;
    has_changed |= join_words(frames[n]->locals, frame.locals);
    has_changed |= join_words(frames[n]->stack, frame.stack);
    if (has_changed) pending.insert(n);
  };
  for (reach(0, entry_frame(m)); !pending.empty();) {
    const std::size_t n = pending.extract(pending.begin()).value();
    const Instruction& i = code_->instructions[n];
    FlowFrame frame = *frames[n];
    stacks_[n].clear();
    for (const FlowWord& word : frame.stack) stacks_[n].push_back(word.origin);
    for (const classfile::ExceptionHandler& h : code_->handlers)
      if (h.start_pc <= i.pc && i.pc < h.end_pc)
        reach(code_->index_of(h.handler_pc), {frame.locals, FlowWords(1)});
    const FlowWords operands = frame.stack;
    frame.step(c, i);
    for (const classfile::Pc target : classfile::targets(i))
      reach(code_->index_of(target), along(FlowEdge::jump, i.opcode, operands, frame));
    if (goes_on(i)) reach(n + 1, along(FlowEdge::next, i.opcode, operands, std::move(frame)));
  }
}

ValueOrigin DataFlow::operand(const Instruction& i, std::size_t depth) const {
  const std::vector<ValueOrigin>& stack = stacks_[code_->index_of(i.pc)];
  return depth < stack.size() ? stack[stack.size() - 1 - depth] : ValueOrigin{};
}

std::vector<ValueOrigin> DataFlow::arguments(const Instruction& call) const {
  const classfile::MethodDescriptor& type = *called(*file_, call).type;
  std::vector<ValueOrigin> all;
  all.reserve(type.parameters.size());
  std::size_t depth = type.parameter_slots();
  for (const classfile::FieldType& parameter : type.parameters)
    all.push_back(operand(call, depth -= parameter.slots()));
  return all;
}

std::vector<ValueOrigin> DataFlow::sizes(const Instruction& i) const {
  std::vector<ValueOrigin> all;
  if (i.opcode == Opcode::newarray || i.opcode == Opcode::anewarray ||
      i.opcode == Opcode::multianewarray)
    while (all.size() < stack_effect(*file_, i).takes) all.push_back(operand(i, all.size()));
  return all;
}

}  // namespace heapsum::programs
