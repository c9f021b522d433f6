// SPDX-License-Identifier: Apache-2.0
#include "writer.hpp"

#include <algorithm>
#include <iterator>

#include <heapsum/base/match.hpp>

namespace heapsum::equiv {

namespace {

using classfile::Code;
using classfile::Instruction;
using classfile::Opcode;
using classfile::Pc;

void shift_labels(Code& code, std::size_t by) {
  const auto shift = [&](Pc& pc) { pc = static_cast<Pc>(pc + by); };
  for (Instruction& i : code.instructions) {
    shift(i.pc);
    if (auto* jump = std::get_if<classfile::Branch>(&i.operand)) shift(jump->target);
    if (auto* jump = std::get_if<classfile::Switch>(&i.operand)) {
      shift(jump->otherwise);
      for (classfile::SwitchCase& c : jump->cases) shift(c.target);
    }
  }
  for (classfile::ExceptionHandler& h : code.handlers) {
    shift(h.start_pc);
    shift(h.handler_pc);
    h.end_pc += static_cast<std::uint32_t>(by);
  }
  for (classfile::LineNumber& l : code.line_numbers) shift(l.start_pc);
  for (classfile::LocalVariable& v : code.local_variables) shift(v.start_pc);
  for (classfile::LocalSignature& v : code.local_signatures) shift(v.start_pc);
}

template <typename T>
void append(std::vector<T>& to, const std::vector<T>& more) {
  to.insert(to.end(), more.begin(), more.end());
}

}  // namespace

std::vector<std::int64_t> operands_of(const Instruction& i) {
  using Numbers = std::vector<std::int64_t>;
  return std::visit(
      match{[](classfile::NoOperand) { return Numbers{}; },
            [](classfile::Branch) { return Numbers{}; },
            [](classfile::Immediate n) { return Numbers{n.value}; },
            [](classfile::Local l) { return Numbers{l.index}; },
            [](classfile::Increment l) {
              return Numbers{l.index, l.by};
            },
            [](classfile::PoolOperand c) {
              return Numbers{static_cast<std::int64_t>(c.constant.index())};
            },
            [](classfile::NewArray a) { return Numbers{static_cast<std::int64_t>(a.element)}; },
            [](classfile::MultiNewArray a) {
              return Numbers{static_cast<std::int64_t>(a.type.index()), a.dimensions};
            },
            [](const classfile::Switch& s) {
              Numbers keys(s.cases.size());
              std::ranges::transform(s.cases, keys.begin(), &classfile::SwitchCase::key);
              return keys;
            }},
      i.operand);
}

std::optional<Code> switched(Code before, Code after, classfile::ConstantTable& pool) {
  constexpr Pc kPrologue = 2;
  const std::size_t middle = kPrologue + before.length, length = middle + after.length;
  if (length > classfile::kMostCodeBytes) return {};
  // The parameters keep one name in both halves, which is the old one if it is known.
  const auto is_parameter = [](const auto& v) { return v.start_pc == 0; };
  Code& naming = before.local_variables.empty() ? after : before;
  Code all{
      std::max({before.max_stack, after.max_stack, std::uint16_t{1}}),
      std::max(before.max_locals, after.max_locals),
      static_cast<std::uint32_t>(length),
      {{0, Opcode::getstatic, classfile::PoolOperand{classfile::PoolIndex(pool.field(kSwitch))}},
       {1, Opcode::ifne, classfile::Branch{static_cast<Pc>(middle)}}},
      {},
      {},
      {}};
  std::ranges::copy_if(naming.local_variables, std::back_inserter(all.local_variables),
                       is_parameter);
  for (classfile::LocalVariable& v : all.local_variables)
    v.length = static_cast<std::uint16_t>(length);
  if (!naming.line_numbers.empty()) all.line_numbers.push_back({0, naming.line_numbers[0].line});
  for (Code* half : {&before, &after}) {
    std::erase_if(half->local_variables, is_parameter);
    shift_labels(*half, half == &before ? kPrologue : middle);
    append(all.instructions, half->instructions);
    append(all.handlers, half->handlers);
    append(all.line_numbers, half->line_numbers);
    append(all.local_variables, half->local_variables);
    append(all.local_signatures, half->local_signatures);
  }
  return all;
}

}  // namespace heapsum::equiv
