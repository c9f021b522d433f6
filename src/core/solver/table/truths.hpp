// SPDX-License-Identifier: Apache-2.0
// Evaluates a formula in all live rows at once. In a row it is true, false or open, so its value is two bit vectors, and a
// conjunction is two word operations. A child row inherits what is decided in its parent: after a split, only what was
// open is evaluated again. Results depend on the rows alone, and not on what was evaluated before.
#pragma once

#include <cstdint>
#include <utility>
#include <variant>
#include <vector>

#include <heapsum/guard/formula.hpp>

#include "table/constraints.hpp"
#include "table/word_stack.hpp"

namespace heapsum::solver::table {

/// The value of a formula, by word. It is valid until the next evaluation.
struct Truth {
  const Bits* words = nullptr;  // null: true in every row
  std::uint32_t first_word = 0;
  bool negated = false;

  Bits operator[](std::size_t word) const {
    const Bits bits = words != nullptr ? words[word - first_word] : Bits{~Word{0}, 0};
    return negated ? Bits{bits.fails, bits.holds} : bits;
  }
  [[nodiscard]] bool holds(Row row) const {
    return ((*this)[row / kWordBits].holds & bit_of(row)) != 0;
  }
  [[nodiscard]] bool holds_everywhere(const Rows& rows) const {
    if (words == nullptr && !negated) return true;
    for (std::uint32_t w = rows.first_word(); w < rows.end_word(); ++w)
      if ((rows.live(w) & ~(*this)[w].holds) != 0) return false;
    return true;
  }
  [[nodiscard]] bool is_open_somewhere(const Rows& rows) const {
    for (std::uint32_t w = rows.first_word(); words != nullptr && w < rows.end_word(); ++w)
      if ((rows.live(w) & (*this)[w].open()) != 0) return true;
    return false;
  }
  [[nodiscard]] bool is_open(Row row) const {
    return ((*this)[row / kWordBits].open() & bit_of(row)) != 0;
  }
};

/// The reason why a formula is open in a row.
struct Obstacle {
  enum class Kind : std::uint8_t {
    atom,        // a pick or a boolean
    comparison,  // a formula of Constraints::terms
    large_term
  };
  Kind kind = Kind::large_term;
  guard::Formula formula{};
};

class Truths {
 public:
  using Mark = std::uint32_t;

  /// Values of subformulas are forgotten when more than `words` words are in use.
  Truths(const guard::Terms& terms, const Rows& rows, Constraints& constraints, std::size_t words)
      : terms_(terms),
        rows_(rows),
        constraints_(constraints),
        least_limit_(words),
        word_limit_(words) {}

  Truth evaluate(guard::Formula f);
  /// Requires that f was evaluated last, and is open in the row.
  Obstacle obstacle(guard::Formula f, Row row);
  /// Elementary steps so far.
  [[nodiscard]] std::uint64_t steps() const { return steps_; }

  [[nodiscard]] Mark mark() const { return now_; }
  void undo(Mark to);

 private:
  struct Entry {
    enum class Kind : std::uint8_t { none, holds, fails, decided, open, large_term };
    std::uint32_t at = 0;      // in words_
    std::uint32_t splits = 0;  // when it was evaluated
    std::uint16_t first_word = 0, end_word = 0;
    Kind kind = Kind::none;
    bool is_wanted = false;  // by a caller, or by a later evaluation than its own
    bool is_stale = false;   // its operands may have no entries
    std::uint8_t evaluation = 0;
    [[nodiscard]] std::uint32_t words() const { return std::uint32_t{end_word} - first_word; }
  };
  struct Change {
    Mark time = 0;
    std::uint32_t node = 0, used_words = 0;
    Entry before;
  };
  struct Task {
    std::uint32_t node = 0;
    bool is_begun = false;
  };
  /// A term in one row, or the condition in it that is open there.
  using Resolved = std::variant<guard::NumberTerm, guard::Formula>;

  [[nodiscard]] bool is_current(const Entry& e) const;
  [[nodiscard]] Truth truth(guard::Formula f) const;
  bool is_ready(guard::Formula f);
  bool try_node(Task task);
  bool try_conjunction(std::uint32_t node, const guard::FormulaNode& n);
  void inherit(const Entry& from, const guard::FormulaNode& n);
  [[nodiscard]] bool is_decided() const;
  void store(std::uint32_t node, Entry::Kind open = Entry::Kind::open);
  void store_words(std::uint32_t node, Entry::Kind open, const auto& value_of);
  void put(std::uint32_t node, Entry e);
  void want(std::uint32_t node);
  void collect();

  // In comparisons.cpp.
  bool try_comparison(std::uint32_t node, const guard::FormulaNode& n);
  bool find_conditions(const guard::FormulaNode& n);
  Obstacle resolve(const guard::FormulaNode& comparison, Row row);
  Resolved resolve(guard::NumberTerm t, Row row);
  Resolved resolve_operation(const guard::NumberNode& n, Row row);

  const guard::Terms& terms_;
  const Rows& rows_;
  Constraints& constraints_;
  SparseTable<Entry> entries_;
  std::vector<Change> changes_;
  Mark now_ = 0, begun_ = 0;  // the last evaluation began at the second
  WordStack words_;
  std::size_t least_limit_, word_limit_;
  std::uint8_t evaluation_ = 0;
  std::vector<Bits> value_;  // of the node at hand, by word
  std::vector<Task> tasks_;
  std::uint64_t steps_ = 0;

  struct Visit {
    std::uint64_t walk = 0;
    guard::NumberTerm resolved{};
  };
  std::vector<Visit> visits_;  // by node of numbers
  std::uint64_t walk_ = 0;
  std::vector<guard::NumberTerm> operands_;
  std::vector<guard::Formula> conditions_;
};

/// The choice or boolean of an atom.
Unknown unknown_of(const guard::FormulaNode& atom);

}  // namespace heapsum::solver::table
