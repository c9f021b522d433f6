// SPDX-License-Identifier: Apache-2.0
// The transitive closure of a stack of comparisons x < y, x = y and their negations, over at most 64 integer terms. A conjunct is
// added once for all paths below it, and is taken back by a trail.
//
//   sound      the conjuncts have no model if a cycle of ≤ joins two terms that must differ
//   complete   otherwise, those among symbols have one: every integer type has 64 values, and `rank` gives them
#pragma once

#include <array>
#include <bit>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include <heapsum/guard/formula.hpp>

namespace heapsum::solver {

class OrderClosure {
 public:
  using Node = std::uint8_t;  // a term, numbered in the order in which the conjuncts name it
  using Set = std::uint64_t;  // of nodes
  static constexpr std::size_t kMostNodes = 64;

  struct Sides {
    Node left, right;
    [[nodiscard]] Set both() const { return only(left) | only(right); }
  };
  struct Mark {
    std::size_t nodes, trail;
  };

  static constexpr Set only(std::size_t node) { return Set{1} << node; }
  static constexpr Node first(Set nodes) { return static_cast<Node>(std::countr_zero(nodes)); }

  explicit OrderClosure(const guard::Terms& terms) : terms_(terms) {}

  [[nodiscard]] Mark mark() const { return {size_, trail_.size()}; }
  void undo(Mark to);
  /// Returns nothing, and ignores the conjunct, if it is not a comparison of integers or if there is no room for its terms.
  std::optional<Sides> add(guard::Formula conjunct);

  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] guard::NumberTerm term(Node n) const { return terms_of_[n]; }
  [[nodiscard]] bool are_symbols(Sides sides) const { return (sides.both() & ~symbols_) == 0; }
  /// True if the formula compares two symbols that are nodes.
  [[nodiscard]] bool has_symbols_of(guard::Formula f) const;
  /// True if the formula compares a term with a literal.
  [[nodiscard]] bool has_literal(guard::Formula f) const {
    const guard::FormulaNode n = terms_.node(f);
    return guard::compares(n.kind) && (n.left.is_literal() || n.right.is_literal());
  }
  /// Returns the nodes that the conjuncts connect with n, n included.
  [[nodiscard]] Set related(Node n) const { return rows_[n].related; }

  /// Returns the cycle through n if it refutes the conjuncts, else the empty set. Only the newest conjunct can close a new one.
  [[nodiscard]] Set refuting_cycle(Node n) const {
    return has_difference(equals(n)) ? equals(n) : 0;
  }
  /// True if a = b would close such a cycle.
  [[nodiscard]] bool must_differ(Node a, Node b) const {
    return has_difference((rows_[a].up | rows_[b].up) & (rows_[a].down | rows_[b].down));
  }
  /// Returns a number below 64 · 65 that grows along each edge, and is equal exactly within a cycle.
  [[nodiscard]] std::int64_t rank(Node n) const {
    return std::popcount(rows_[n].down) * std::int64_t{kMostNodes} + first(equals(n));
  }

 private:
  struct Row {
    Set up = 0, down = 0;  // the nodes that are no less, and no greater
    Set differs = 0;       // stored on one side of each pair
    Set related = 0;
  };

  [[nodiscard]] Set equals(Node n) const { return rows_[n].up & rows_[n].down; }
  [[nodiscard]] bool has_difference(Set nodes) const {
    for (Set rest = nodes; rest != 0; rest &= rest - 1)
      if ((rows_[first(rest)].differs & nodes) != 0) return true;
    return false;
  }
  [[nodiscard]] std::optional<Node> find(guard::NumberTerm t) const;
  Node add_node(guard::NumberTerm t);
  void add_edge(Node low, Node high);
  void add_members(Set rows, Set Row::*column, Set members);

  const guard::Terms& terms_;
  std::size_t size_ = 0;
  std::array<Row, kMostNodes> rows_{};
  std::array<guard::NumberTerm, kMostNodes> terms_of_{};
  Set symbols_ = 0, literals_ = 0;
  std::vector<Node> nodes_;  // by node of the formula table; valid if `terms_of_` agrees
  std::vector<std::pair<Set*, Set>> trail_;
};

}  // namespace heapsum::solver
