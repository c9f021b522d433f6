// SPDX-License-Identifier: Apache-2.0
// The rows of a case table. A row is a conjunction of literals: those of its parent and one more. Splitting a row replaces it
// by children that exclude each other and cover it, so the live rows always partition the inputs of the path.
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include <heapsum/base/sparse_table.hpp>

#include "question.hpp"

namespace heapsum::solver::table {

using Row = std::uint32_t;
using Word = std::uint64_t;
inline constexpr std::uint32_t kWordBits = 64;
constexpr Word bit_of(Row row) { return Word{1} << (row % kWordBits); }

/// Names a conjunction of comparisons (constraints.hpp). 0 is the empty one.
using ConstraintId = std::uint32_t;

struct Split {
  enum class Kind : std::uint8_t {
    zero_test,  // the first child has the value 0, which is mostly null or false, and the second any other
    values,     // child i has the value `least` + i
    comparison  // the children differ in their constraints
  };
  Kind kind = Kind::comparison;
  Unknown unknown{};
  Row parent = 0;
  std::uint32_t count = 2, least = 0;
  Row first = 0;  // child
  // A group is a sequence of splits of one round on one unknown, with rising parents in one word. Its first split describes it.
  std::uint32_t group_size = 0;
  Word group_parents = 0;
};

class Rows {
 public:
  struct Mark {
    std::size_t rows = 0, splits = 0, saved = 0;
    std::uint32_t first_word = 0;
  };

  [[nodiscard]] std::size_t size() const { return rows_.size(); }
  [[nodiscard]] std::span<const Split> splits() const { return splits_; }
  /// The index of the first split on a choice or boolean, or the number of splits.
  [[nodiscard]] std::size_t first_split(Unknown u) const;
  [[nodiscard]] bool has_split_on(Unknown u) const { return first_split(u) != splits_.size(); }
  /// The split that created a row other than row 0.
  [[nodiscard]] const Split& origin(Row row) const { return splits_[rows_[row].split]; }
  [[nodiscard]] ConstraintId constraint(Row row) const { return rows_[row].constraint; }
  [[nodiscard]] Row first_child(Row split_row) const { return rows_[split_row].first_child; }
  /// Looks at the splits from the one with the index `since` on.
  [[nodiscard]] const Split* last_split_on(Row row, Unknown u, std::size_t since = 0) const;

  /// The words of the bit vector of live rows; those before the first are 0.
  [[nodiscard]] std::uint32_t first_word() const { return first_word_; }
  [[nodiscard]] std::uint32_t end_word() const { return static_cast<std::uint32_t>(live_.size()); }
  [[nodiscard]] Word live(std::size_t word) const { return live_[word]; }
  [[nodiscard]] std::size_t live_count() const;
  /// Visits the live rows whose bit is set in `chosen(word)`.
  void for_each(const auto& chosen, const auto& visit) const {
    for (std::uint32_t w = first_word(); w < end_word(); ++w)
      for (Word left = live_[w] & chosen(w); left != 0; left &= left - 1)
        visit(w * kWordBits + static_cast<Row>(std::countr_zero(left)));
  }

  /// Formulas are evaluated between rounds of splits only.
  void begin_round() { group_.reset(); }
  /// Returns the first child. Within a round, parents must rise.
  Row split(Split how);
  void constrain(Row row, ConstraintId constraint) { rows_[row].constraint = constraint; }
  void drop(Row row) { live_[row / kWordBits] &= ~bit_of(row); }
  void keep(const auto& chosen) {
    for (std::uint32_t w = first_word(); w < end_word(); ++w) live_[w] &= chosen(w);
    skip_dead_words();
  }

  Mark mark();
  /// The mark stays valid, and later ones do not.
  void undo(const Mark& to);
  void release(const Mark& last) { saved_.resize(last.saved); }

 private:
  struct Data {
    std::uint32_t split = 0;
    ConstraintId constraint = 0;
    Row first_child = 0;
  };
  void skip_dead_words();

  std::vector<Data> rows_{1};
  std::vector<Split> splits_;
  SparseTable<std::uint32_t> after_first_split_;  // by unknown; 0: no split
  std::vector<Word> live_{1}, saved_;
  std::uint32_t first_word_ = 0;
  std::optional<std::uint32_t> group_;  // the first split of the last group of this round
};

}  // namespace heapsum::solver::table
