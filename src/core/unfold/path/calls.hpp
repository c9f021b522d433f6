// SPDX-License-Identifier: Apache-2.0
// The calls of the invariant on the input heap, each of which waits or is unfolded.
//
// Promise: each fact that this states is true of every valid input within the levels, if `live` says which calls the invariant
// makes and the results are theirs. So no input is lost, whenever a call is unfolded. Subtrees are taken to be disjoint only
// if the plan says so.
#pragma once

#include <deque>

#include "lemmas/ranges.hpp"

namespace heapsum::unfold {

/// Its guard is a constant, which each of `sources` implies.
struct Call : Level::Call {
  std::uint32_t level = 1;
  Exprs sources{};
};

/// The calls on one root. They unfold together.
struct Subtree {
  Expr root;
  std::vector<std::size_t> calls{};
  bool is_awake = false;

  [[nodiscard]] bool waits() const { return !is_awake && !calls.empty(); }
};

class Calls {
 public:
  Calls(Logic& logic, Facts& facts, Ranges& ranges, std::uint32_t levels);

  /// States the invariants. `roots` has the entry's receiver and arguments.
  void assume(const Exprs& roots);
  /// Unfolds the calls on the object, and those that come later.
  void wake(const Expr& object);
  /// Returns what the input holds in the field, and states its type.
  Expr read(const Field& f, const Expr& holder);
  [[nodiscard]] Reader reader() {
    return [this](const Field& f, const Expr& holder) { return read(f, holder); };
  }
  /// The facts say from now on that the reference is not null.
  void note_object(const Expr& e) { facts_.note(objects_, e); }
  void note_null(const Expr& e) { facts_.note(nulls_, e); }
  /// True unless the path's own tests leave no subtree open. An input with more levels may then take it.
  [[nodiscard]] bool has_open_subtree() const;
  [[nodiscard]] bool is_awake(const Expr& object) const;
  [[nodiscard]] bool is_object(const Expr& e) const { return objects_.contains(e); }

  /// States that nobody has read a link of the object, and that no other claim with another token is on it.
  [[nodiscard]] Expr claim(const Expr& object, std::size_t token) const;

  /// True if a valid input is a tree, and the term is a path of links from its root.
  [[nodiscard]] bool is_in_tree(Expr path) const;
  [[nodiscard]] Expr is_made(const Subtree& subtree) const;
  /// If this holds, the object is another node of that tree than those below the root. Requires: a call has this root.
  [[nodiscard]] Expr lies_beside(const Expr& root, const Expr& object) const;

  [[nodiscard]] const std::deque<Call>& all() const { return calls_; }
  [[nodiscard]] const std::deque<Subtree>& subtrees() const { return subtrees_; }
  /// Returns null if no call has this root, as it is spelled.
  [[nodiscard]] const Subtree* subtree_at(const Expr& root) const;
  [[nodiscard]] const Exprs& reads() const { return reads_; }
  /// Returns the references with which an unfolded call compares this one.
  [[nodiscard]] Exprs compared_with(const Expr& e) const;
  [[nodiscard]] std::uint32_t levels_left(const Call& call) const;
  [[nodiscard]] std::uint64_t unfoldings() const { return unfoldings_; }

 private:
  std::size_t index_of(const Expr& root);
  Exprs wait(const Level::Call& made, std::uint32_t level);
  Hooks hooks(const Expr& live, std::uint32_t level);
  void unfold_due();

  Logic& logic_;
  Facts& facts_;
  Ranges& ranges_;
  std::uint32_t levels_;
  z3::func_decl claim_, place_;
  std::deque<Call> calls_;
  std::deque<Subtree> subtrees_;
  ExprMap<std::size_t> by_root_;
  std::deque<std::size_t> due_;  // calls whose root is awake; empty between operations
  Exprs reads_;
  Exprs beyond_;  // the roots of calls that the bound forbids
  ExprSet is_read_, objects_, nulls_, entered_;
  ExprMap<Exprs> compared_;
  std::uint64_t unfoldings_ = 0;
};

}  // namespace heapsum::unfold
