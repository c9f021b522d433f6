// SPDX-License-Identifier: Apache-2.0
// Rule unfold/match: when a call on the changed heap returns what a call on the input has returned.
//
// Both calls have one root, and nothing that they read below it has changed. What else they depend on are their *inputs*: the
// other arguments, and the fields that are read through those. For each input, the lemma has the weakest of a few relations
// between its old and its new value for which the induction succeeds. A bound may thus widen, and a flag may be cleared.
#pragma once

#include "lemmas/footprints.hpp"

namespace heapsum::unfold {

class Frames {
 public:
  Frames(Logic& logic, const Limits& limits, Costs& costs);

  struct Heaps {
    Reader before, after;
    /// States that the reference is null or does not lie below the root.
    std::function<Expr(const Expr&)> is_outside;
  };
  /// If this holds, the old call is made and no write counts, then the new call ends normally with the same results.
  Expr matches(const Level::Call& old, const Exprs& arguments, const Heaps& heaps);

  /// Where a change of a field counts.
  enum class Reach : std::uint8_t { nowhere, below_root, anywhere };
  [[nodiscard]] Reach reach_of(const Field& f) const;

  /// The errors with which a recursion may end on some heap.
  [[nodiscard]] const std::set<Site>& sites() const { return sites_; }
  Footprints& footprints() { return footprints_; }

 private:
  enum class Relation : std::uint8_t {
    equal,
    free,
    at_most,
    at_least,
    may_vanish,
    null_alike,
    outside
  };
  /// A lemma is for any result, or only for a good one.
  enum class Results : std::uint8_t { any, good };
  struct Lemma {
    bool is_proved = true;
    std::vector<Relation> relations{};  // by input
  };
  struct Frame {
    Level level;
    Exprs inputs{};
    std::array<Lemma, 2> lemmas{};  // by Results
  };
  class Step;

  void find_inputs();
  void derive(Results results);
  void weaken(RecursionId id, Step& step, Results results);
  [[nodiscard]] syntax::Type type_of(RecursionId id, const Expr& input) const;
  Expr related(const Level::Call& old, const Exprs& arguments, const Heaps& heaps, Results results);

  Logic& logic_;
  Facts facts_;
  Footprints footprints_;
  std::vector<Frame> frames_;  // by recursion
  std::map<std::size_t, Reach> reaches_;
  std::set<Site> sites_;
};

}  // namespace heapsum::unfold
