// SPDX-License-Identifier: Apache-2.0
#include <heapsum/analysis/data_flow.hpp>

#include <algorithm>
#include <set>
#include <utility>

#include <heapsum/classfile/bytecode.hpp>

#include "frames.hpp"

namespace heapsum::analysis {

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

using FlowFrame = Frame<FlowWord>;

struct Origins {
  using Word = FlowWord;
  static constexpr bool kJoinsEverywhere = true;

  const classfile::ClassFile& c;
  const classfile::Code& code;
  std::vector<std::vector<ValueOrigin>>& stacks;

  static bool join(FlowWord& into, const FlowWord& other) {
    if (into == other) return false;
    ValueOrigin joined = into.origin;
    const ValueOrigin& o = other.origin;
    if (joined.parameter != o.parameter || joined.producer != o.producer) {
      joined.parameter.reset();
      joined.producer = nullptr;
    }
    joined.is_scaled |= o.is_scaled;
    joined.samples.join(o.samples);
    joined.from |= o.from;
    joined.summands |= o.summands;
    joined.element_of |= o.element_of;
    return std::exchange(into.origin, joined) != joined;
  }
  static FlowWord caught() { return {}; }
  static FlowWord loaded(const FlowFrame& frame, std::uint16_t local, std::size_t) {
    return {frame.locals[local].origin, local};
  }

  void visit(std::size_t at, const FlowFrame& frame) {
    stacks[at].clear();
    for (const FlowWord& word : frame.stack) stacks[at].push_back(word.origin);
  }

  void compute(std::size_t at, const FlowWords& taken, FlowFrame& frame) const {
    const Instruction& i = code.instructions[at];
    if (i.opcode == Opcode::iinc) {
      const auto [index, by] = std::get<classfile::Increment>(i.operand);
      ValueOrigin& counter = frame.locals[index].origin;
      counter.is_scaled = true;
      counter.samples = counter.samples.combined(Opcode::iadd, PositionSamples::constant(by));
      return;
    }
    const std::size_t puts = stack_effect(c, i).puts;
    ValueOrigin result{.producer = &i, .samples = samples_of(i)};
    Parameters summands;
    for (const FlowWord& word : taken) {
      result.from |= word.origin.from;
      summands |= word.origin.summands;
    }
    for (const FlowWord& word : taken)
      if (is_comparison(i.opcode) && word.local && word.origin.is_scaled) {
        frame.locals[*word.local].origin.from |= result.from;
        frame.locals[*word.local].origin.summands |= summands;
      }
    if (i.opcode == Opcode::invokespecial && puts == 0 && !frame.stack.empty())
      frame.stack.back().origin.from |= result.from;  // the new object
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
    frame.push(FlowWords(puts, {result}));
  }

  /// Narrows the samples of the locals that a branch compares to those that take the edge.
  void along(std::size_t at, Exit exit, const FlowWords& taken, FlowFrame& frame) const {
    const Opcode op = code.instructions[at].opcode;
    const bool has_two = op >= Opcode::if_icmplt;
    if (!is_comparison(op) || op == Opcode::lcmp) return;
    FlowWord lesser = taken.front();
    FlowWord greater = has_two ? taken.back() : FlowWord{{.samples = PositionSamples::constant(0)}};
    // The opcodes come in the order <, >=, >, <=, so that each stands beside its negation.
    const auto relation =
        static_cast<unsigned>(offset(has_two ? Opcode::if_icmplt : Opcode::iflt, op)) ^
        (exit == Exit::next ? 1U : 0U);
    if (relation == 1 || relation == 2) std::swap(lesser, greater);
    const int gap = relation % 2 == 0 ? 1 : 0;
    if (lesser.local)
      frame.locals[*lesser.local].origin.samples.keep_below(greater.origin.samples, gap);
    if (greater.local)
      frame.locals[*greater.local].origin.samples.keep_above(lesser.origin.samples, gap);
  }
};

FlowFrame entry_frame(const classfile::Method& m) {
  FlowFrame frame{
      FlowWords(std::max<std::size_t>(m.code->max_locals, m.type->parameter_slots() + 1))};
  std::size_t index = m.flags.is_static() ? 0 : 1, numbers = 0;
  for (std::size_t n = 0; n < std::min(m.type->parameters.size(), Parameters().size()); ++n) {
    frame.locals[index].origin = {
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
  Origins domain{c, *code_, stacks_};
  Frames(domain, c, *code_, entry_frame(m)).solve();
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

}  // namespace heapsum::analysis
