// SPDX-License-Identifier: Apache-2.0
// The top-level statements of a class initializer, and the static fields that each may change.
#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <vector>

#include "java/java.hpp"

#include <heapsum/analysis/calls.hpp>

namespace heapsum::lower {

/// Returns the indices of the instructions at which the initializer can be resumed, ascending, from 0 to its last
/// instruction. No operand, live local variable, jump or handler crosses one. Empty: the code does not end in `return`.
std::vector<std::size_t> statement_starts(const MethodPlace& initialiser);

class InitialiserEffects {
 public:
  InitialiserEffects(Hierarchy& hierarchy, const MethodPlace& initialiser);

  /// Returns the static fields that these instructions assign, directly or in the program's methods that they run, and the
  /// fields of the initializer's class whose mutable objects they read.
  std::vector<FieldPlace> changed_by(std::size_t first, std::size_t end);

 private:
  MethodPlace initialiser_;
  std::optional<analysis::CallGraph> code_{};  // none for a class of the JDK
  std::set<const classfile::Method*> may_run_{};
};

}  // namespace heapsum::lower
