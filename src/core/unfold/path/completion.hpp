// SPDX-License-Identifier: Apache-2.0
// Decides whether a path has a valid input, by unfolding the calls that cannot simply be left waiting.
#pragma once

#include "path/session.hpp"

namespace heapsum::unfold {

/// All that it adds to the facts ends with it.
class Completion {
 public:
  /// With `to_the_end`, no lemma stands in for a subtree, so that a model is a whole input.
  /// With `of_input`, the calls on the changed heap stay open too, so only a concrete run can tell how they end.
  enum class Depth : std::uint8_t { with_lemmas, to_the_end, of_input };
  Completion(Session& session, Depth depth)
      : logic_(session.logic),
        facts_(session.facts),
        calls_(session.calls),
        rechecks_(session.rechecks),
        lemmas_(depth == Depth::with_lemmas ? &session.existence : nullptr),
        levels_(session.limits.levels),
        closes_rechecks_(depth != Depth::of_input),
        scope_(facts_) {}

  /// Gives up, with `unknown`, after a fixed number of rounds and of calls. After `sat`, the facts have a model.
  Answer run(std::optional<std::size_t> most_subtrees = {});
  /// The assumptions under which the last query had its model.
  [[nodiscard]] Exprs assumptions() const;
  [[nodiscard]] const std::vector<const Subtree*>& unfolded() const { return unfolded_; }

 private:
  /// A constant which says that a subtree, or a call on the changed heap, needs no unfolding.
  struct Closure {
    const Subtree* subtree;
    Expr literal;
    std::size_t calls = 0;    // that the subtree had
    std::size_t token = 0;    // of its claim; 0: none
    std::size_t recheck = 0;  // without a subtree
  };

  void close_waiting();
  Closure closure_of(const Subtree& subtree);
  /// Takes closures out until the rest may hold, and returns them.
  Answer open_cores(std::vector<Closure>& opened);

  Logic& logic_;
  Facts& facts_;
  Calls& calls_;
  Rechecks& rechecks_;
  Existence* lemmas_;
  std::uint32_t levels_;
  bool closes_rechecks_;
  Scope scope_;
  std::vector<Closure> closures_;
  std::vector<const Subtree*> unfolded_;
  std::size_t closed_rechecks_ = 0;
};

}  // namespace heapsum::unfold
