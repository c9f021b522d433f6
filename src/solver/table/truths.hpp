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
#include "table/rows.hpp"

namespace heapsum::solver::table {

/// A formula's value in 64 rows. The bits of dead rows mean nothing.
struct Bits {
  Word holds = 0, fails = 0;
  [[nodiscard]] Word open() const { return ~(holds | fails); }
};

/// The value of a formula, by word. It is valid until the next evaluation.
struct Truth {
  const Bits* words = nullptr;  // null: true in every row
  std::uint32_t first_word = 0;
  bool negated = false;

  Bits operator[](std::uint32_t word) const {
    const Bits bits = words != nullptr ? words[word - first_word] : Bits{~Word{0}, 0};
    return negated ? Bits{bits.fails, bits.holds} : bits;
  }
  [[nodiscard]] bool holds(Row row) const {
    return ((*this)[row / kWordBits].holds & bit_of(row)) != 0;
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
  struct Mark {
    std::size_t changes = 0, words = 0, generation = 0;
  };

  Truths(const guard::Terms& terms, const Rows& rows, Constraints& constraints)
      : terms_(terms), rows_(rows), constraints_(constraints) {}

  Truth evaluate(guard::Formula f);
  /// Requires that f was evaluated last, and is open in the row.
  Obstacle obstacle(guard::Formula f, Row row);
  /// Elementary steps so far.
  [[nodiscard]] std::uint64_t steps() const { return steps_; }

  [[nodiscard]] Mark mark() const { return {changes_.size(), words_.size(), generation_}; }
  void undo(const Mark& to);

 private:
  struct Entry {
    enum class Kind : std::uint8_t { none, holds, fails, mixed, large_term };
    std::uint32_t at = 0;      // in words_
    std::uint32_t splits = 0;  // when it was evaluated
    std::uint16_t first_word = 0, end_word = 0;
    Kind kind = Kind::none;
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
  void fill(Word Bits::*side, Row first, std::uint32_t count);
  void decide(const Split& split, std::uint32_t value);
  [[nodiscard]] bool is_decided() const;
  void store(std::uint32_t node, Entry::Kind mixed = Entry::Kind::mixed);
  void put(std::uint32_t node, const Entry& e);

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
  std::vector<std::pair<std::uint32_t, Entry>> changes_;  // a node and its entry before
  std::vector<Bits> words_;
  std::size_t generation_ = 0;  // how often all entries were dropped
  std::vector<Bits> value_;     // of the node at hand, by word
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
