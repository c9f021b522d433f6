// SPDX-License-Identifier: Apache-2.0
// A *context* is the tree above a cursor, with a hole in its place. It is known by what it expects there.
//
// A context is either empty and `is_empty` holds of it, or it is a node with valid other children in a smaller context, and
// `is_below` holds of the two. The constructor proves, by one level of induction, that a tree which fits its context gives a
// valid whole.
#pragma once

#include "summaries/invariant/measures.hpp"

namespace heapsum::unfold::trees {

struct Context {
  Expr up;            // the node above the hole; null: the context is empty
  Expr low, high;     // of the ranks in the hole
  Expr nodes, depth;  // of the context
  Measure expected;   // only the keys of the interface count
  Exprs sums{};       // of its nodes and their other subtrees

  [[nodiscard]] Exprs values() const;
  static Context of(const Exprs& values, const Measures& m);
};

class Holes {
 public:
  explicit Holes(const Measures& m);

  /// The keys of a child that the nodes above it depend on, beside its ranks and its parent.
  [[nodiscard]] const std::vector<std::size_t>& interface() const { return interface_; }
  /// The keys that count the nodes of a valid tree.
  [[nodiscard]] const std::vector<std::size_t>& counters() const { return counters_; }

  [[nodiscard]] Context unknown(const Fresh& fresh) const;
  [[nodiscard]] Context empty(const Measure& expected) const;
  /// Returns the widest context of a child. The top has, at that link, what the context shall expect.
  [[nodiscard]] Context below(const Context& outer, const Top& node, std::size_t link) const;

  [[nodiscard]] Expr is_typed(const Context& c) const;
  [[nodiscard]] Expr is_empty(const Context& c) const;
  [[nodiscard]] Expr is_below(const Context& inner, const Context& outer, Top node,
                              std::size_t link) const;
  /// Requires: the tree is valid.
  [[nodiscard]] Expr fits(const Measure& tree, const Context& c) const;
  [[nodiscard]] Expr has_parent(const Measure& tree, const Expr& parent) const;
  /// The tests of the invariant on a whole tree that a context guarantees.
  [[nodiscard]] Expr passes_root_tests(const Measure& tree) const {
    return m_.at(logic_.all(root_tests_), tree);
  }

 private:
  void find_tests();
  void find_interface();
  void prove_filling() const;
  void add_lemmas_of_sums();
  [[nodiscard]] bool is_placing(std::size_t key) const;
  /// Returns a tree that is not null, and that has the extreme ranks of the context.
  [[nodiscard]] Measure widest(const Context& c) const;
  [[nodiscard]] Expr has_interface(const Measure& tree, const Context& c) const;
  [[nodiscard]] bool places(const Expr& test, const Measure& formals) const;

  const Measures& m_;
  Logic& logic_;
  Exprs tests_, root_tests_;
  std::vector<std::size_t> interface_, counters_;
  Exprs formals_, lemmas_;  // of each context: its bounds and its sums
};

}  // namespace heapsum::unfold::trees
