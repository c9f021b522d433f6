// SPDX-License-Identifier: Apache-2.0
#include "statements.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "body/blocks.hpp"
#include "java/left_out.hpp"

namespace heapsum::lower {

namespace {

using classfile::Opcode;

// By opcode: 4 more than the words that the instruction adds to the stack. The operand decides where there is a dot.
constexpr std::string_view kStackGrowth =
    "45555555566555665555656565555566665555666655553434333332323333322223333222233331"
    "01011113255566643232323232323232323244443333333232324545334455343444133113333332"
    "222222245433444444.........5444344334.3345";
static_assert(kStackGrowth.size() == static_cast<std::size_t>(Opcode::jsr_w) + 1);

int stack_growth(const classfile::ClassFile& file, const classfile::Instruction& i) {
  if (const char digit = kStackGrowth[static_cast<std::size_t>(i.opcode)]; digit != '.')
    return digit - '4';
  const classfile::StackEffect effect = stack_effect(file, i);
  return static_cast<int>(effect.puts) - static_cast<int>(effect.takes);
}

/// Returns the instructions that no operand, jump or handler crosses.
std::vector<std::size_t> uncrossed(const classfile::ClassFile& file, const classfile::Code& code) {
  std::map<std::uint32_t, int> depths,
      spans;  // by pc; spans: those that open there, less those that close
  const auto span = [&](std::uint32_t from, std::uint32_t end) { ++spans[from + 1], --spans[end]; };
  for (const classfile::ExceptionHandler& h : code.handlers) {
    depths[h.handler_pc] = 1;
    span(std::min(h.start_pc, h.handler_pc), std::max(h.end_pc, h.handler_pc + 1U));
  }
  for (const classfile::Instruction& i : code.instructions)
    for (const classfile::Pc to : targets(i)) to > i.pc ? span(i.pc, to) : span(to, i.pc + 1U);
  std::vector<std::size_t> all;
  int depth = 0;
  int open = 0;
  auto next = spans.begin();
  for (std::size_t at = 0; at < code.instructions.size(); ++at) {
    const classfile::Instruction& i = code.instructions[at];
    for (; next != spans.end() && next->first <= i.pc; ++next) open += next->second;
    if (const auto known = depths.find(i.pc); known != depths.end()) depth = known->second;
    if (depth == 0 && open == 0) all.push_back(at);
    depth += stack_growth(file, i);
    for (const classfile::Pc to : targets(i)) depths[to] = depth;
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
  std::vector<std::size_t> all = uncrossed(*initialiser.owner->file, code);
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

std::vector<FieldPlace> changed_by(Hierarchy& hierarchy, const Klass& of,
                                   std::span<const classfile::Instruction> instructions) {
  std::vector<FieldPlace> all;
  std::set<const void*> seen;  // fields and methods
  std::vector<std::pair<const Klass*, decltype(instructions)>> waiting{{&of, instructions}};
  const auto is_new = [&](const Klass& owner, const void* member) {
    return !classfile::is_of_the_runtime(owner.name) && seen.insert(member).second;
  };
  while (!waiting.empty()) {
    const auto [in, code] = waiting.back();
    waiting.pop_back();
    for (const classfile::Instruction& i : code)
      if (i.opcode == Opcode::getstatic || i.opcode == Opcode::putstatic) {
        const classfile::FieldRef& ref = field_of(*in->file, i);
        const auto field = hierarchy.field(std::string(ref.owner.name), ref.name, ref.descriptor);
        if (field &&
            (i.opcode == Opcode::putstatic ||
             (field->owner == &of && !is_immutable(hierarchy, ref.type))) &&
            is_new(*field->owner, field->field))
          all.push_back(*field);
      } else if (classfile::is_call(i.opcode)) {
        const classfile::MethodRef& ref = called(*in->file, i);
        const auto m = hierarchy.method(std::string(ref.owner.name), ref.name, ref.descriptor);
        if (m && m->method->code && is_new(*m->owner, m->method))
          waiting.emplace_back(m->owner, m->method->code->instructions);
      }
  }
  return all;
}

}  // namespace heapsum::lower
