// SPDX-License-Identifier: Apache-2.0
#include "table/case_table.hpp"

#include <algorithm>
#include <unordered_map>

namespace heapsum::solver::table {

using guard::Answer;
using guard::Formula;

constexpr std::size_t kWordsPerRow = 4;

CaseTable::CaseTable(const guard::Terms& terms, const Limits& limits, std::size_t most_rows)
    : terms_(terms),
      most_rows_(most_rows),
      constraints_(limits),
      truths_(terms, rows_, constraints_, kWordsPerRow * most_rows) {}

CaseTable::Mark CaseTable::mark() { return {rows_.mark(), truths_.mark(), constraints_.size()}; }

void CaseTable::undo(const Mark& to) {
  rows_.undo(to.rows);
  truths_.undo(to.truths);
  constraints_.undo(to.constraints);
}

void CaseTable::truncate(std::size_t levels) {
  if (levels_.size() <= levels) return;
  undo(levels_[levels].before);
  rows_.release(levels_[levels].before.rows);
  levels_.resize(levels);
}

bool CaseTable::follow(std::span<const Formula> conjuncts) {
  if (!assume_all(conjuncts)) return false;
  truncate(conjuncts.size());
  return true;
}

/// Levels beyond the conjuncts stay, if all before them do.
bool CaseTable::assume_all(std::span<const Formula> conjuncts) {
  for (std::size_t i = 0; i < conjuncts.size(); ++i) {
    const bool is_there = i < levels_.size() && levels_[i].formula == conjuncts[i];
    if (is_there ? !levels_[i].decided : !assume(i, conjuncts[i])) return false;
  }
  return true;
}

/// Makes f the last level. Returns false if the table overflows.
bool CaseTable::assume(std::size_t level, Formula f) {
  if (level < levels_.size() && levels_[level].formula.node() == f.node()) {
    levels_.resize(level + 1);
    levels_.back().formula = f;
    if (!levels_.back().decided) return false;
    undo(*levels_.back().decided);
  } else {
    truncate(level);
    levels_.push_back({f, mark(), std::nullopt});
    if (!split_until_decided(f)) return false;
    levels_.back().decided = mark();
  }
  const Truth truth = truths_.evaluate(f);
  rows_.keep([&](std::uint32_t w) { return truth[w].holds; });
  drop_infeasible_rows();
  return true;
}

/// Rows that multiply at every level are independent choices, which the SAT core handles well, so they overflow early. Rows
/// that grow slowly are the cycles of a walk, which it refutes only by a long search.
std::size_t CaseTable::row_limit() const {
  constexpr std::size_t kFewRows = 2048, kGrowth = 3, kLevels = 4, kRowsWithNumbers = 8192;
  const std::size_t earlier =
      levels_.size() > kLevels ? levels_[levels_.size() - 1 - kLevels].before.rows.rows : 0;
  const std::size_t most = std::min(std::max(kFewRows, kGrowth * earlier), most_rows_);
  // A comparison of numbers is evaluated for each row, and not for 64 at once.
  return constraints_.size() > 1 ? std::min(most, kRowsWithNumbers) : most;
}

/// Lists a split for each row in which f is open. Returns false as soon as they would give more than `most` live rows.
bool CaseTable::plan_splits(Formula f, std::size_t most) {
  constexpr std::size_t kRowsPerLiveRow = 16;  // dead rows take room too
  const Truth truth = truths_.evaluate(f);
  planned_.clear();
  std::size_t live = rows_.live_count(), all = rows_.size();
  bool fits = true;
  rows_.for_each([&](std::uint32_t w) { return fits ? truth[w].open() : 0; },
                 [&](Row row) {
                   const Obstacle obstacle = truths_.obstacle(f, row);
                   const Split split = obstacle.kind == Obstacle::Kind::atom
                                           ? split_on(terms_.node(obstacle.formula), row)
                                           : Split{.parent = row};
                   live += split.count - 1;
                   fits = fits && obstacle.kind != Obstacle::Kind::large_term && live <= most &&
                          all <= kRowsPerLiveRow * most;
                   all += split.count;
                   planned_.emplace_back(split, obstacle.formula);
                 });
  return fits;
}

bool CaseTable::split_until_decided(Formula f) {
  const std::size_t most = row_limit();
  // Rows with one constraint share its extensions, which are then solved once.
  std::unordered_map<std::uint64_t, ConstraintId> extended;
  while (plan_splits(f, most)) {
    if (planned_.empty()) return true;
    rows_.begin_round();
    for (const auto& [split, comparison] : planned_) {
      const Row first = rows_.split(split);
      if (split.kind != Split::Kind::comparison) continue;
      const ConstraintId before = rows_.constraint(split.parent);
      const auto [at, is_new] =
          extended.try_emplace(std::uint64_t{before} << 32U | comparison.code());
      if (is_new) {
        at->second = constraints_.with(before, comparison);
        constraints_.with(before, !comparison);
      }
      rows_.constrain(first, at->second);
      rows_.constrain(first + 1, at->second + 1);
    }
  }
  return false;
}

/// A test for null leaves the object open.
Split CaseTable::split_on(const guard::FormulaNode& atom, Row row) const {
  const Unknown u = unknown_of(atom);
  if (atom.kind == guard::FormulaKind::symbol) return {Split::Kind::values, u, row};
  const std::uint32_t values = terms_.values(guard::ChoiceId(atom.a));
  if (atom.b == 0 && values > 2) return {Split::Kind::zero_test, u, row};
  const std::uint32_t least = rows_.was_split_on(row, u) ? 1 : 0;
  return {Split::Kind::values, u, row, values - least, least};
}

bool CaseTable::refutes(Formula goal) {
  const Truth truth = truths_.evaluate(goal);
  for (std::uint32_t w = rows_.first_word(); w < rows_.end_word(); ++w)
    if ((rows_.live(w) & ~truth[w].fails) != 0) return false;
  return true;
}

std::vector<bool> CaseTable::refutes(Formula given, std::span<const Formula> goals) {
  admitted_.clear();
  const Truth of_given = truths_.evaluate(given);
  for (std::uint32_t w = rows_.first_word(); w < rows_.end_word(); ++w)
    if (const Word rows = rows_.live(w) & ~of_given[w].fails) admitted_.emplace_back(w, rows);
  std::vector<bool> marks(goals.size());
  for (std::size_t i = 0; i < goals.size(); ++i) {
    const Truth truth = truths_.evaluate(goals[i]);
    marks[i] = std::ranges::all_of(
        admitted_, [&](const auto& word) { return (word.second & ~truth[word.first].fails) == 0; });
  }
  return marks;
}

/// A dead alias costs formulas at every read. Where rows are many, most are never solved.
void CaseTable::drop_infeasible_rows() {
  constexpr std::size_t kFewRows = 64;
  if (constraints_.size() == 1 || rows_.live_count() == 1 || rows_.live_count() > kFewRows) return;
  rows_.for_each([](std::uint32_t) { return ~Word{0}; },
                 [&](Row row) {
                   if (constraints_.is_refuted(rows_.constraint(row))) rows_.drop(row);
                 });
}

std::optional<guard::Verdict> CaseTable::ask(std::span<const Formula> conjuncts, Formula goal) {
  if (!assume_all(conjuncts)) return std::nullopt;
  const std::size_t level = conjuncts.size();
  if (level == levels_.size() || levels_[level].formula.node() != goal.node()) {
    truncate(level);
    if (refutes(goal)) return unsat_verdict();
    if (auto found = find_model(truths_.evaluate(goal)); found && found->model) return found;
  }
  return assume(level, goal) ? find_model({}) : std::nullopt;
}

/// The last rows come first: they have new objects, on which the path says least.
std::optional<guard::Verdict> CaseTable::find_model(const Truth& among) {
  candidates_.clear();
  for (std::uint32_t w = rows_.end_word(); w-- > rows_.first_word();) {
    for (Word left = rows_.live(w) & among[w].holds; left != 0; left ^= std::bit_floor(left)) {
      const Row row = w * kWordBits + static_cast<Row>(std::bit_width(left) - 1);
      if (constraints_.model(rows_.constraint(row)) != nullptr) return sat_verdict(model_of(row));
      candidates_.push_back(row);
    }
  }
  // Arithmetic is too costly to solve for many rows, and the later layers are as good for one.
  constexpr std::uint64_t kMostArithmetic = 8;
  const std::uint64_t most = constraints_.arithmetic_queries() +
                             (rows_.size() > constraints_.size() ? kMostArithmetic : 0);
  for (const Row row : candidates_) {
    if (constraints_.needs_arithmetic(rows_.constraint(row)) &&
        constraints_.arithmetic_queries() >= most)
      return std::nullopt;
    const Answer answer = constraints_.solve(rows_.constraint(row));
    if (answer == Answer::sat) return sat_verdict(model_of(row));
    if (answer == Answer::unknown) return std::nullopt;
  }
  return unsat_verdict();
}

guard::ModelPtr CaseTable::model_of(Row row) const {
  auto model = std::make_shared<guard::Model>(*constraints_.model(rows_.constraint(row)));
  for (; row != 0; row = rows_.origin(row).parent) {
    const Split& split = rows_.origin(row);
    if (split.kind == Split::Kind::values) {
      set_value(*model, split.unknown, split.least + row - split.first);
    } else if (split.kind == Split::Kind::zero_test && row != split.first) {
      const guard::ChoiceId choice(split.unknown.index());
      if (model->pick(choice) == 0) model->set(choice, terms_.values(choice) - 1);
    }
  }
  return model;
}

std::uint64_t CaseTable::work() const {
  constexpr std::uint64_t kStepsOfUnit = 250;
  return truths_.steps() / kStepsOfUnit + constraints_.work();
}

}  // namespace heapsum::solver::table
