// SPDX-License-Identifier: Apache-2.0
// Decides whether a path has a valid input, by unfolding the calls that cannot simply be left waiting.
#pragma once

#include "lemmas/existence.hpp"

namespace heapsum::unfold {

/// All that it adds to the facts ends with it.
class Completion {
 public:
  /// Without lemmas, each call is unfolded to its end, so that a model is a whole input.
  Completion(Logic& logic, Facts& facts, Calls& calls, Existence* lemmas)
      : logic_(logic), facts_(facts), calls_(calls), lemmas_(lemmas), scope_(facts) {}

  /// Gives up, with `unknown`, after a fixed number of rounds and of calls. After `sat`, the facts have a model.
  Answer run(std::uint32_t levels);
  /// The assumptions under which the last query had its model.
  [[nodiscard]] Exprs assumptions() const;
  [[nodiscard]] const std::vector<const Subtree*>& unfolded() const { return unfolded_; }

 private:
  /// A constant which says that a subtree needs no unfolding.
  struct Closure {
    const Subtree* subtree;
    Expr literal;
    std::size_t calls;  // that the subtree had
    std::size_t token;  // of its claim; 0: none
  };

  void close_waiting();
  Closure closure_of(const Subtree& subtree);
  /// Takes closures out until the rest may hold, and returns their subtrees.
  Answer open_cores(std::vector<const Subtree*>& opened);

  Logic& logic_;
  Facts& facts_;
  Calls& calls_;
  Existence* lemmas_;
  Scope scope_;
  std::vector<Closure> closures_;
  std::vector<const Subtree*> unfolded_;
};

}  // namespace heapsum::unfold
