// SPDX-License-Identifier: Apache-2.0
// Rule unfold/separate: lemmas that show an object to lie outside a subtree.
//
// An object lies *below* a root if the links of a recursion lead from the root to it, in the input heap. The sentinel
// lies below none. Two kinds of lemma
// speak of all objects below the root of a good call, and each is proved by induction on one level with arbitrary aliases:
//
//   bound    a number of the object is less or greater than one of the call's arguments, as a key is in a search tree
//   parent   a field of the object leads to the object above it
#pragma once

#include <set>

#include "invariant/level.hpp"
#include "logic/facts.hpp"

namespace heapsum::unfold {

class Footprints {
 public:
  Footprints(Logic& logic, Facts& facts);

  /// Returns the links of the recursion and of those that it calls.
  [[nodiscard]] const std::set<std::size_t>& links(RecursionId id) const {
    return lemmas_[id].links;
  }
  /// If this holds and the call is made, the object is null or not below its root. A parent is followed for so many steps.
  Expr excludes(const Level::Call& call, const Expr& object, std::uint32_t steps,
                const Reader& read);
  /// True if the bounds enclose a key from both sides, which tells all subtrees apart.
  [[nodiscard]] bool has_ordered_keys(RecursionId id) const;
  [[nodiscard]] bool has_parents(RecursionId id) const { return !lemmas_[id].parents.empty(); }
  /// Holds of each object below the root, if the call is made and good.
  Expr bounds_of(const Level::Call& call, const Expr& object, const Reader& read);

 private:
  struct Bound {
    Expr formula;  // over the arguments of the level, whose root stands for the object
    Expr quantity;
    bool is_upper;
  };
  struct Lemmas {
    Level level;
    std::set<std::size_t> links{};  // by the number of the field
    std::vector<Bound> bounds{};
    std::vector<const Field*> parents{};
  };

  void find_links();
  void add_candidates(RecursionId id);
  /// Drops each candidate that does not follow from the others. Returns true if it has dropped one.
  bool drop_unproved(Facts& facts, RecursionId id);
  /// The calls on a child whose lemmas cover all that lies below it for this recursion.
  [[nodiscard]] std::vector<const Level::Call*> covering(RecursionId id, const Expr& child) const;

  Logic& logic_;
  std::vector<Lemmas> lemmas_;  // by recursion
  std::map<std::size_t, const Field*> fields_;
};

}  // namespace heapsum::unfold
