// SPDX-License-Identifier: Apache-2.0
// The calls of the invariant on the changed heap. They are unfolded where the method has been, and wait elsewhere.
//
// Promise: a call that waits may return anything, may end in any error, and may never end, unless a lemma matches it with a call
// on the input. So the facts exclude an ending only if no input has it.
#pragma once

#include "lemmas/frames.hpp"
#include "path/aliases.hpp"

namespace heapsum::unfold {

struct ChangedHeap {
  struct Write {
    const Field* field;
    Expr holder, value;
  };
  std::vector<Write> writes;  // oldest first
  ExprSet allocated;
};

/// A number that says how a call ends.
inline constexpr std::int64_t kEndsNormally = 0, kMayNotEnd = -1;
inline std::int64_t ending_of(const Site& site) {
  return 1 + static_cast<std::int64_t>(site.where.index() * semantics::kOutcomeKinds) +
         static_cast<std::int64_t>(site.kind);
}

struct Recheck : Level::Call {
  const ChangedHeap* heap;
  const Recheck* caller;
  Expr ending;
  Expr is_matched;
  bool is_unfolded = false;
};

class Rechecks {
 public:
  /// Without frames, no call is matched.
  Rechecks(Logic& logic, Facts& facts, Calls& calls, Aliases& aliases,
           std::function<Frames*()> frames)
      : logic_(logic),
        facts_(facts),
        calls_(calls),
        aliases_(aliases),
        frames_(std::move(frames)) {}

  struct Result {
    Expr value, ending;
    std::set<Site> sites;  // outside the recursions
  };
  Result call(syntax::MethodId invariant, const Exprs& arguments, ChangedHeap heap);
  void unfold(std::size_t i);
  [[nodiscard]] const std::deque<Recheck>& all() const { return rechecks_; }

 private:
  /// The errors and calls of one level, in their order: where each happens, and the ending that it gives the level.
  using Endings = std::vector<Leaf>;

  Hooks hooks(const ChangedHeap& heap, const Recheck* caller, Endings& endings);
  [[nodiscard]] Expr first_of(const Endings& endings) const;
  Expr read(const ChangedHeap& heap, const Field& f, const Expr& holder);
  void settle(std::size_t first);
  void open(Recheck& call);
  [[nodiscard]] bool is_on_path(const Recheck& call) const;
  void describe_root(const Subtree& subtree);
  Expr matched(const Recheck& call);
  /// The links are those by which something lies below the root.
  Expr is_outside(const ChangedHeap& heap, const Expr& root, const std::set<std::size_t>& links,
                  const Expr& reference);

  // shape.cpp
  /// A node of the changed heap, and the condition under which the links lead to it.
  struct Reached {
    Expr node, guard;
    bool is_folded;
  };
  std::vector<Reached> walk(const ChangedHeap& heap, const Expr& holder);
  /// States that no write to such a field lies below a folded node.
  Expr are_untouched(const ChangedHeap& heap, const std::vector<Reached>& nodes,
                     const std::function<bool(const Field&)>& counts);
  Expr lies_outside(const ChangedHeap& heap, const Reached& folded, const Expr& reference);
  Expr is_tree(const ChangedHeap& heap, const Expr& holder);
  Expr is_no_stranger(const ChangedHeap& heap, const Expr& object);
  Expr has_keys(const ChangedHeap& heap, const Expr& holder);
  Expr between(const Expr& is_sure, const Expr& is_possible);

  Logic& logic_;
  Facts& facts_;
  Calls& calls_;
  Aliases& aliases_;
  std::function<Frames*()> frames_;
  std::deque<ChangedHeap> heaps_;
  std::deque<Recheck> rechecks_;
  ExprSet described_;  // roots that are awake, although the method has not been there
};

}  // namespace heapsum::unfold
