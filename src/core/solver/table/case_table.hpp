// SPDX-License-Identifier: Apache-2.0
// The case table of a path: rows that exclude each other, and whose disjunction is the path condition. A row is split only where
// a conjunct is open in it, so the rows are about the states of lazier# that the summary stands for (docs/decisions/0018).
// A restriction of a choice is deferred: it splits a row only once the program has told the values of that choice apart there.
//
// The table is a stack with a level for each conjunct. Its rows, and whether they have overflowed, depend on the path alone.
#pragma once

#include <optional>
#include <span>
#include <unordered_map>
#include <utility>
#include <vector>

#include "table/restriction.hpp"

namespace heapsum::solver::table {

class CaseTable {
 public:
  using Conjuncts = std::span<const guard::PathNode* const>;

  CaseTable(const guard::Terms& terms, const ChainOptions& options);

  /// Goes to the path with these conjuncts. Returns false if the table has overflowed; nothing else may be called then.
  bool follow(Conjuncts conjuncts);
  /// Adds a conjunct, and does not defer it. Returns false if the table overflows.
  bool add(guard::Formula f) { return assume(levels_.size(), f); }
  /// Marks the goals that are false in every row in which `given` is not.
  std::vector<bool> refutes(guard::Formula given, std::span<const guard::Formula> goals);
  /// Returns nothing if the table overflows or a constraint has no answer. It includes `follow`.
  std::optional<guard::Verdict> ask(Conjuncts conjuncts, guard::Formula goal);
  /// In the units of Stats::counted_work.
  [[nodiscard]] std::uint64_t work() const;

  [[nodiscard]] const Rows& rows() const { return rows_; }
  Constraints& constraints() { return constraints_; }
  Truth evaluate(guard::Formula f) { return truths_.evaluate(f); }

 private:
  struct Mark {
    Rows::Mark rows;
    Truths::Mark truths = 0;
    std::size_t constraints = 0;
  };
  /// The rows are first split until the formula is decided in each. Both sides of a decision share that work.
  struct Level {
    guard::Formula formula;
    Mark before;
    std::optional<Mark> decided;                 // none: the table has overflowed
    std::optional<guard::ChoiceId> restricts{};  // if it is deferred
  };
  /// The rows in which a restricted choice got its value by the split `since` or a later one.
  struct Chosen {
    Unknown choice;
    std::size_t since = 0;
  };

  bool refutes(guard::Formula goal);
  void drop_rows_that_violate(guard::Formula fact);
  void drop_infeasible_rows();
  Mark mark();
  void undo(const Mark& to);
  bool assume_all(Conjuncts conjuncts);
  bool assume(std::size_t level, guard::Formula f, bool is_fact = false);
  void pop_levels(std::size_t levels);
  void truncate(std::size_t levels);
  [[nodiscard]] std::size_t row_limit() const;
  std::optional<Restriction> deferrable(guard::Formula f);
  bool split_or_defer(guard::Formula fact);
  [[nodiscard]] std::uint32_t free_value(guard::ChoiceId choice) const;
  bool plan_splits(guard::Formula f, const std::optional<Chosen>& only);
  bool split_until_decided(guard::Formula f, const std::optional<Chosen>& only = {});
  void split_as_planned();
  bool apply_restrictions(std::size_t since);
  [[nodiscard]] Split split_on(const guard::FormulaNode& atom, Row row) const;
  std::optional<guard::Verdict> find_model(const Truth& among,
                                           const std::optional<Restriction>& goal = {});
  [[nodiscard]] guard::ModelPtr model_of(Row row, const std::optional<Restriction>& goal) const;

  const guard::Terms& terms_;
  std::size_t most_rows_, most_with_numbers_;
  Rows rows_;
  Constraints constraints_;
  Truths truths_;
  std::vector<Level> levels_;
  std::vector<std::pair<Split, guard::Formula>> planned_;
  // Rows with one constraint share its extensions within a level, which are then solved once.
  std::unordered_map<std::uint64_t, ConstraintId> extended_;
  std::unordered_map<std::uint32_t, Restriction> deferred_;  // by choice
  std::vector<Row> candidates_;
  std::vector<std::pair<std::uint32_t, Word>> admitted_;  // the words that are not 0
};

}  // namespace heapsum::solver::table
