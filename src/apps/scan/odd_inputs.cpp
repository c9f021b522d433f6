// SPDX-License-Identifier: Apache-2.0
#include "odd_inputs.hpp"

#include <algorithm>

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::scan {

std::string_view rejection_by_input(const report::Defect& defect, const programs::Oddity& oddity,
                                    const classfile::ClassFile& c, const classfile::Method& m) {
  const auto asks_iterator = [&](const classfile::Instruction& i) {
    return classfile::is_call(i.opcode) && called(c, i).name == "hasNext" &&
           m.code->line_of(i.pc) == defect.where.line;
  };
  if (defect.is_endless_loop() &&
      (oddity.has_lambda || (m.code && std::ranges::any_of(m.code->instructions, asks_iterator))))
    return "a function or iterator that never ends the loop, in code without a source";
  const std::string& thrown = defect.cause->thrown;
  if (thrown == "java/util/ConcurrentModificationException" && oddity.has_alias)
    return "a collection that is its own argument, in code without a source";
  if (defect.kind == report::OutcomeKind::index_out_of_bounds && oddity.arrays > 1)
    return "arrays whose lengths do not match, in code without a source";
  const bool is_of_range = thrown.ends_with("IndexOutOfBoundsException") ||
                           thrown == "java/lang/NegativeArraySizeException";
  return is_of_range && (oddity.has_negative || oddity.has_huge)
             ? "a negative or huge index or size, in code without a source"
             : "";
}

}  // namespace heapsum::scan
