// SPDX-License-Identifier: Apache-2.0
// Value flow within a method: for each operand of each instruction, the definitions that it may come from.
// Loads, stores, stack shuffles, casts and Objects.requireNonNull pass a value on and define nothing.
#pragma once

#include <limits>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::analysis {

/// The index of an instruction, or a parameter(), or kUnknownDef.
using Def = std::int32_t;
inline constexpr Def kUnknownDef = std::numeric_limits<Def>::min();
constexpr Def parameter(std::size_t slot) { return -1 - static_cast<Def>(slot); }

/// One word of the stack. A long or a double has two.
struct Word {
  std::set<Def> defs{};
  bool may_be_null = true;
  [[nodiscard]] bool is(Def def) const { return defs.size() == 1 && *defs.begin() == def; }
};

struct Operand {
  std::size_t at, word;
};

/// The indices of the instructions that one run executes, in order.
using Trace = std::vector<std::size_t>;

class Flow {
 public:
  /// Covers all runs, or only the one of `trace`, in which each operand has one definition.
  Flow(const classfile::ClassFile& file, const classfile::Method& method, const Trace& trace = {});

  /// False for ill-formed code, subroutines and huge methods. Each operand is then kUnknownDef.
  [[nodiscard]] bool is_understood() const { return is_understood_; }
  /// The deepest word comes first.
  [[nodiscard]] const std::vector<Word>& operands(std::size_t at) const { return operands_[at]; }
  /// Returns the operands that may have the definition's value.
  [[nodiscard]] const std::vector<Operand>& uses(Def def) const;
  [[nodiscard]] bool has_empty_stack(std::size_t at) const {
    return is_understood_ && has_empty_stack_[at];
  }
  /// Includes exception handlers.
  [[nodiscard]] std::vector<std::size_t> successors(std::size_t at) const;
  [[nodiscard]] bool is_in_loop(std::size_t at) const;

 private:
  struct Definitions;
  const classfile::Code& code_;
  std::vector<bool> has_empty_stack_;
  mutable std::map<Def, std::vector<Operand>> uses_{};
  std::vector<std::vector<Word>> operands_{};
  std::vector<std::pair<std::size_t, std::size_t>> back_edges_{};  // target, source
  bool is_understood_ = false;
};

}  // namespace heapsum::analysis
