// SPDX-License-Identifier: Apache-2.0
#include <heapsum/blame/odd_inputs.hpp>

#include <algorithm>

#include <heapsum/callers/protocol.hpp>
#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::blame {

namespace {

/// The assertion at the line comes before all other statements, and passes nothing to the program's methods, as a test would.
bool is_precondition(const classfile::ClassFile& c, const classfile::Code& code,
                     std::uint32_t line) {
  using classfile::Opcode;
  bool is_inside = false;
  for (const classfile::Instruction& i : code.instructions) {
    const auto* callee = classfile::is_call(i.opcode) ? &called(c, i) : nullptr;
    if (i.opcode == Opcode::getstatic && field_of(c, i).name == classfile::kAssertionsOff)
      is_inside = true;
    const bool is_test = callee != nullptr && !callee->type->parameters.empty() &&
                         !classfile::is_of_the_runtime(callee->owner.name);
    if (callee != nullptr && callee->name == "<init>") {
      if (is_inside && callee->owner.name == "java/lang/AssertionError" &&
          code.line_of(i.pc).value_or(0) == line)
        return true;
    } else if (is_inside ? is_test : !is_within(i.opcode, Opcode::iload, Opcode::aload_3)) {
      return false;
    }
    if (i.opcode == Opcode::athrow) is_inside = false;
  }
  return false;
}

}  // namespace

std::string_view rejection_by_input(const report::Defect& defect,
                                    const drivers::InputTraits& traits,
                                    const classfile::ClassFile& c, const classfile::Method& m) {
  const auto asks_iterator = [&](const classfile::Instruction& i) {
    return classfile::is_call(i.opcode) &&
           callers::iterator_call(called(c, i).name, called(c, i).descriptor) ==
               callers::IteratorCall::tests_next &&
           m.code->line_of(i.pc) == defect.where.line;
  };
  if (defect.is_endless_loop() && m.code &&
      std::ranges::any_of(m.code->instructions, asks_iterator))
    return "an iterator that never ends the loop, in code without a source";
  const std::string& thrown = defect.cause->thrown;
  if (thrown == "java/util/ConcurrentModificationException" && traits.has_alias)
    return "a collection that is its own argument, in code without a source";
  if (defect.kind == report::OutcomeKind::index_out_of_bounds && traits.arrays > 1)
    return "arrays whose lengths do not match, in code without a source";
  const bool is_of_range = thrown.ends_with("IndexOutOfBoundsException") ||
                           thrown == "java/lang/NegativeArraySizeException";
  if (is_of_range && (traits.has_slice || traits.has_index_lambda))
    return "an index or length from an earlier call or a function, in code without a source";
  if (defect.kind == report::OutcomeKind::assertion_failure && m.flags.is_public() && m.code &&
      is_precondition(c, *m.code, defect.where.line))
    return "an assertion that opens a public method, in code without a source";
  if (traits.has_nonpositive_setting)
    return "an object built with a number that is not positive, in code without a source";
  return {};
}

}  // namespace heapsum::blame
