// SPDX-License-Identifier: Apache-2.0
// Rule unfold/confirm: lemmas that say when a waiting subtree exists.
//
// A lemma is about some calls on one root. It is a formula over their arguments, their results and what lies outside the
// subtree. If it holds, the root's links can be set to new objects on which the calls return those results. Lemmas are learned
// from completed inputs, one level at a time and leaves first, so one completion confirms many later paths.
#pragma once

#include "lemmas/projection.hpp"
#include "path/calls.hpp"

namespace heapsum::unfold {

class Existence {
 public:
  explicit Existence(Logic& logic) : logic_(logic), root_(logic.fresh(logic.null.get_sort())) {}

  struct Condition {
    Expr as_it_is;        // the calls return their results on this heap
    Expr with_new_links;  // they do so once the root's links are set
  };
  /// Of a subtree that waits.
  Condition of(const Subtree& subtree, Calls& calls);

  /// Learns from the subtrees of a model in which all waiting ones exist.
  void learn(const z3::model& model, const Calls& calls,
             const std::vector<const Subtree*>& unfolded);
  [[nodiscard]] std::uint64_t count() const { return count_; }

 private:
  /// The recursions of the calls, in ascending order.
  using Kind = std::vector<RecursionId>;
  struct Lemma {
    Expr formula;
    std::uint32_t levels;
    bool sets_links;
  };
  /// The calls of a kind on arbitrary arguments, and what is known of them.
  struct Pattern {
    std::vector<Level::Call> calls{};
    Level level{};  // of all these calls
    std::optional<Expr> equations{};
    std::deque<Lemma> lemmas{};
  };
  class Lesson;

  Pattern& pattern_of(const Kind& kind);
  Condition instance_of(const Pattern& pattern, const std::vector<const Call*>& match,
                        Calls& calls);

  Logic& logic_;
  Expr root_;
  std::map<Kind, Pattern> patterns_;
  std::uint64_t count_ = 0;
  std::uint64_t fruitless_ = 0,
                pause_ = 0;  // lessons in a row without a lemma, and those to be skipped
};

}  // namespace heapsum::unfold
