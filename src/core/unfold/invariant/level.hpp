// SPDX-License-Identifier: Apache-2.0
// One level of a recursion on arbitrary arguments, as plain terms. All lemmas are derived from it.
#pragma once

#include "invariant/evaluator.hpp"

namespace heapsum::unfold {

struct Level {
  struct Call {
    RecursionId recursion;
    Exprs arguments;
    Expr guard;
    Exprs results;  // new constants
  };
  struct Failure {
    Site site;
    Expr guard;
  };

  Exprs arguments;
  Exprs results{};
  std::vector<Call> calls{};
  std::vector<Failure> failures{};
  Exprs reads{};  // of the input, each once

  /// States that no error ends this level.
  [[nodiscard]] Expr ends_normally(const Logic& logic) const;
  /// States the types of the arguments, of the results of the calls and of the reads, and that the root is not null.
  enum class Heap : std::uint8_t { input, changed };
  [[nodiscard]] Expr types(Logic& logic, RecursionId recursion, Heap heap = Heap::input) const;
};

/// True if the parameter is the receiver, and that has the sentinel in a field. The plan shows that it is always the entry's.
bool holds_end(const Logic& logic, const Variable& parameter);

/// Returns a new constant for each other parameter.
Exprs arbitrary_arguments(Logic& logic, RecursionId recursion);
Exprs arbitrary_results(Logic& logic, RecursionId recursion);
/// Returns hooks that fill the level, which must outlive them. Without a reader, fields are those of the input.
Hooks recording(Logic& logic, Level& into, Reader read = {});
Level level_of(Logic& logic, RecursionId recursion, Exprs arguments, Reader read = {});

inline const Expr& root_of(const Logic& logic, const Level::Call& call) {
  return call.arguments[logic.plan.recursions[call.recursion].root];
}

/// States that the results are *good*: like that of a null root, or a number that is no less. That mostly means that the subtree
/// is valid. Lemmas are proved under this condition, so a wrong guess only makes them useless.
Expr is_valid(Logic& logic, RecursionId recursion, const Exprs& results);

/// Returns the holder at which a chain of reads begins.
Expr origin_of(const Logic& logic, Expr e);

}  // namespace heapsum::unfold
