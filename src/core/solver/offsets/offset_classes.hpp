// SPDX-License-Identifier: Apache-2.0
// Classes of integer symbols that differ by known offsets, with the set of values that each class may have. A class with one value
// is a constant. Conjuncts are added along a path, and taken back by a trail.
//
//   sound      in each model of the conjuncts, a symbol is its root plus its offset, and the root has one of its values
//   complete   any choice of one value for each root satisfies all captured conjuncts
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include <heapsum/guard/formula.hpp>

#include "offsets/int_set.hpp"

namespace heapsum::solver {

class OffsetClasses {
 public:
  using Symbol = std::uint32_t;
  using Mark = std::size_t;

  /// offset + sign · root, with wrap-around. The sign of a constant is 0.
  struct Affine {
    std::int64_t offset = 0;
    int sign = 0;
    Symbol root = 0;

    [[nodiscard]] bool is_constant() const { return sign == 0; }
  };
  enum class Side : std::uint8_t { left, right };
  /// left < right or left = right, or the negation.
  struct Comparison {
    Affine left, right;
    guard::NumberType width;
    bool is_equation, is_negated;

    [[nodiscard]] const Affine& at(Side side) const { return side == Side::left ? left : right; }
    [[nodiscard]] const Affine& opposite(Side side) const {
      return side == Side::left ? right : left;
    }
    [[nodiscard]] bool holds(std::int64_t a, std::int64_t b) const {
      return (is_equation ? a == b : a < b) != is_negated;
    }
    /// True if no value of a root changes whether it holds.
    [[nodiscard]] bool is_settled() const;
  };

  explicit OffsetClasses(const guard::Terms& terms) : terms_(terms) {}

  [[nodiscard]] Mark mark() const { return trail_.size(); }
  void undo(Mark to);
  /// Returns false, and ignores the conjunct, if the classes cannot express it. The conjuncts must have a model.
  bool capture(guard::Formula conjunct);

  /// Returns nothing unless the formula compares two integers, each of which depends on at most one root.
  std::optional<Comparison> comparison(guard::Formula f);
  /// Returns the values of the root of one side under which the comparison holds, if the opposite side has this value.
  [[nodiscard]] IntSet admitted(const Comparison& c, Side side, std::int64_t opposite) const;
  [[nodiscard]] guard::NumberType type(Symbol s) const { return entries_[s].type; }

  /// Calls `visit(symbol, offset)` for each member of the class.
  void for_members(Symbol root, const auto& visit) const {
    Symbol s = root;
    do {
      visit(s, entries_[s].offset);
      s = entries_[s].next;
    } while (s != root);
  }

 private:
  struct Entry {
    Symbol root = 0, next = 0;  // the members of a class form a ring
    std::int64_t offset = 0;
    guard::NumberType type = guard::NumberType::int32;
    IntSet values{};  // of a root
    bool is_edited = false;
  };

  const Entry& entry(const guard::NumberNode& symbol);
  Entry& edit(Symbol s);
  std::optional<Affine> affine(guard::NumberTerm t);
  std::optional<Affine> folded(const guard::NumberNode& n, const Affine& a, const Affine& b);
  void join(const Comparison& equation);

  const guard::Terms& terms_;
  std::vector<Entry> entries_;  // by symbol
  std::vector<std::pair<Symbol, Entry>> trail_;
  std::optional<guard::Terms> constants_;  // gets only literals
  int nodes_left_ = 0;
};

}  // namespace heapsum::solver
