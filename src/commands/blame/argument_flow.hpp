// SPDX-License-Identifier: Apache-2.0
// Traces the operands of a failing operation back to the arguments of the outermost method. It reads bytecode, so it serves the
// stack trace of a JVM as well as a path. A stack trace has only lines, so there all operations of the line that can fail in this way count.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <heapsum/analysis/data_flow.hpp>
#include <heapsum/classfile/class_path.hpp>

namespace heapsum::blame {

struct CodeLine {
  const classfile::ClassFile* file;
  const classfile::Method* method;  // it has code
  std::uint32_t line;
  std::string_view callee;  // the name of the method that it is calling; empty if it calls none
  std::optional<std::uint32_t> instruction{};  // that fails or calls
};

struct ArgumentFlow {
  enum class Kind : std::uint8_t { none, computed, direct };

  Kind from_number = Kind::none, from_object = Kind::none;
  analysis::Parameters parameters{};  // that the operands come from
  bool is_checked =
      false;  // the code compares the number, or passes it to a method that does and may throw
  /// The operand is computed from numeric arguments as a position is, and no method on the stack takes charge of its range:
  /// none compares them with a limit, or allocates an array of a size that depends on them. The computation
  /// cannot lead out of the array from arguments that are inside it.
  bool is_callers_position = false;
  bool is_element = false;  // the operand is an element of an argument
  bool is_int_element =
      false;  // it is an unchanged element of an int array or a collection among the arguments
  bool is_checked_element = false;  // the code compares such elements
  bool is_allocated = false;        // the operand is an object that the method has just allocated
  bool is_returned =
      false;            // the method would have returned the result of the failing call as it is
  std::string field{};  // the one field that the operands come from: "p/C.next"
};

/// `stack` has the innermost method first. `thrown` is the simple name of the exception.
ArgumentFlow argument_flow(classfile::ClassPath& classes, const std::vector<CodeLine>& stack,
                           std::string_view thrown);

/// The instruction fails if its first operand is null.
bool dereferences(classfile::Opcode op);

}  // namespace heapsum::blame
