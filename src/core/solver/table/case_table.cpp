// SPDX-License-Identifier: Apache-2.0
#include "table/case_table.hpp"

#include <algorithm>

namespace heapsum::solver::table {

using guard::Answer;
using guard::Formula;

constexpr std::size_t kWordsPerRow = 4;

CaseTable::CaseTable(const guard::Terms& terms, const ChainOptions& options)
    : terms_(terms),
      most_rows_(options.table_rows),
      most_with_numbers_(options.table_rows_with_numbers),
      constraints_(options.limits),
      truths_(terms, rows_, constraints_, kWordsPerRow * most_rows_) {}

CaseTable::Mark CaseTable::mark() { return {rows_.mark(), truths_.mark(), constraints_.size()}; }

void CaseTable::undo(const Mark& to) {
  rows_.undo(to.rows);
  truths_.undo(to.truths);
  constraints_.undo(to.constraints);
}

void CaseTable::pop_levels(std::size_t levels) {
  for (; levels_.size() > levels; levels_.pop_back())
    if (levels_.back().restricts) deferred_.erase(levels_.back().restricts->value);
}

void CaseTable::truncate(std::size_t levels) {
  if (levels_.size() <= levels) return;
  undo(levels_[levels].before);
  rows_.release(levels_[levels].before.rows);
  pop_levels(levels);
}

bool CaseTable::follow(Conjuncts conjuncts) {
  if (!assume_all(conjuncts)) return false;
  truncate(conjuncts.size());
  return true;
}

/// Levels beyond the conjuncts stay, if all before them do.
bool CaseTable::assume_all(Conjuncts conjuncts) {
  for (std::size_t i = 0; i < conjuncts.size(); ++i) {
    const guard::PathNode& node = *conjuncts[i];
    const bool is_there = i < levels_.size() && levels_[i].formula == node.conjunct;
    if (is_there ? !levels_[i].decided : !assume(i, node.conjunct, node.is_fact)) return false;
  }
  return true;
}

std::optional<Restriction> CaseTable::deferrable(Formula f) {
  const std::optional<Restriction> found = restriction_of(terms_, rows_, truths_, f);
  return found && !deferred_.contains(found->choice.value) ? found : std::nullopt;
}

/// Splits the rows for the last level, a fact. They learn which object's field is initialized, as lazier# does at a dereference.
/// If they do not know then which aliases exist, the program has not looked at those, and the fact is deferred.
bool CaseTable::split_or_defer(Formula fact) {
  const std::optional<Restriction> found = deferrable(fact);
  if (!found) return split_until_decided(fact);
  if (!split_until_decided(found->when)) return false;
  const auto is_open = [&](Formula f) { return truths_.evaluate(f).is_open_somewhere(rows_); };
  // A few unread aliases cost less than the dead cells that a deferred fact hides.
  constexpr std::ptrdiff_t kTargetsPerUnread = 12;
  if (kTargetsPerUnread * std::ranges::count_if(found->absent, is_open) <
          terms_.values(found->choice) ||
      rows_.has_split_on({UnknownKind::choice, found->choice.value}))
    return split_until_decided(fact);
  levels_.back().restricts = found->choice;
  deferred_.emplace(found->choice.value, *found);
  return true;
}

std::uint32_t CaseTable::free_value(guard::ChoiceId choice) const {
  const auto found = deferred_.find(choice.value);
  return found == deferred_.end() ? terms_.values(choice) - 1 : found->second.free_value;
}

/// Makes f the last level. Returns false if the table overflows.
bool CaseTable::assume(std::size_t level, Formula f, bool is_fact) {
  if (level < levels_.size() && levels_[level].formula.node() == f.node() &&
      !levels_[level].restricts) {
    pop_levels(level + 1);
    levels_.back().formula = f;
    if (!levels_.back().decided) return false;
    undo(*levels_.back().decided);
  } else {
    truncate(level);
    levels_.push_back({f, mark(), std::nullopt});
    if (!extended_.empty()) extended_ = decltype(extended_)();
    if (!(is_fact ? split_or_defer(f) : split_until_decided(f))) return false;
    levels_.back().decided = mark();
  }
  drop_rows_that_violate(f);
  drop_infeasible_rows();
  return true;
}

/// Rows that multiply at every level are independent choices, which the SAT core handles well, so they overflow early. Rows
/// that grow slowly are the cycles of a walk, which it refutes only by a long search.
std::size_t CaseTable::row_limit() const {
  constexpr std::size_t kFewRows = 2048, kGrowth = 3, kLevels = 4;
  const std::size_t earlier =
      levels_.size() > kLevels ? levels_[levels_.size() - 1 - kLevels].before.rows.rows : 0;
  const std::size_t most = std::min(std::max(kFewRows, kGrowth * earlier), most_rows_);
  // A comparison of numbers is evaluated for each row, and not for 64 at once.
  return constraints_.size() > 1 ? std::min(most, most_with_numbers_) : most;
}

/// Lists a split for each row in which f is open. Returns false as soon as they would give too many live rows.
bool CaseTable::plan_splits(Formula f, const std::optional<Chosen>& only) {
  constexpr std::size_t kRowsPerLiveRow = 16;  // dead rows take room too
  const Truth truth = truths_.evaluate(f);
  const std::size_t most = row_limit();
  planned_.clear();
  std::size_t live = rows_.live_count(), all = rows_.size();
  bool fits = true;
  rows_.for_each([&](std::uint32_t w) { return fits ? truth[w].open() : 0; },
                 [&](Row row) {
                   if (only) {
                     const Split* last = rows_.last_split_on(row, only->choice, only->since);
                     if (last == nullptr || last->kind != Split::Kind::values) return;
                   }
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

bool CaseTable::split_until_decided(Formula f, const std::optional<Chosen>& only) {
  for (std::size_t since = rows_.splits().size();;) {
    if (only) drop_rows_that_violate(f);
    if (!apply_restrictions(since) || !plan_splits(f, only)) return false;
    if (planned_.empty()) return true;
    since = rows_.splits().size();
    split_as_planned();
  }
}

void CaseTable::split_as_planned() {
  rows_.begin_round();
  for (const auto& [split, comparison] : planned_) {
    const Row first = rows_.split(split);
    if (split.kind != Split::Kind::comparison) continue;
    const ConstraintId before = rows_.constraint(split.parent);
    const auto [at, is_new] =
        extended_.try_emplace(std::uint64_t{before} << 32U | comparison.code());
    if (is_new) {
      at->second = constraints_.with(before, comparison);
      constraints_.with(before, !comparison);
    }
    rows_.constrain(first, at->second);
    rows_.constrain(first + 1, at->second + 1);
  }
}

/// Makes the deferred facts true in the rows in which the last splits gave values to their choices.
bool CaseTable::apply_restrictions(std::size_t since) {
  if (deferred_.empty()) return true;
  std::vector<Unknown> chosen;
  for (const Split& split : rows_.splits().subspan(since))
    if (split.kind == Split::Kind::values && split.unknown.kind() == UnknownKind::choice &&
        std::ranges::count(chosen, split.unknown) == 0)
      chosen.push_back(split.unknown);
  return std::ranges::all_of(chosen, [&](Unknown choice) {
    const auto found = deferred_.find(choice.index());
    if (found == deferred_.end()) return true;
    if (!split_until_decided(found->second.fact, Chosen{choice, since})) return false;
    drop_rows_that_violate(found->second.fact);
    return true;
  });
}

void CaseTable::drop_rows_that_violate(Formula fact) {
  const Truth truth = truths_.evaluate(fact);
  rows_.keep([&](std::uint32_t w) { return ~truth[w].fails; });
}

/// A test for null leaves the object open.
Split CaseTable::split_on(const guard::FormulaNode& atom, Row row) const {
  const Unknown u = unknown_of(atom);
  if (atom.kind == guard::FormulaKind::symbol) return {Split::Kind::values, u, row};
  const std::uint32_t values = terms_.values(guard::ChoiceId(atom.a));
  if (atom.b == 0 && values > 2 && free_value(guard::ChoiceId(atom.a)) != 0)
    return {Split::Kind::zero_test, u, row};
  const std::uint32_t least = rows_.last_split_on(row, u) != nullptr ? 1 : 0;
  return {Split::Kind::values, u, row, values - least, least};
}

bool CaseTable::refutes(Formula goal) { return truths_.evaluate(!goal).holds_everywhere(rows_); }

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

std::optional<guard::Verdict> CaseTable::ask(Conjuncts conjuncts, Formula goal) {
  if (!assume_all(conjuncts)) return std::nullopt;
  const std::size_t level = conjuncts.size();
  if (level == levels_.size() || levels_[level].formula.node() != goal.node()) {
    truncate(level);
    if (refutes(goal)) return unsat_verdict();
    if (auto found = find_model(truths_.evaluate(goal)); found && found->model) return found;
    if (const std::optional<Restriction> restriction = deferrable(goal))
      return find_model({}, restriction);
  }
  return assume(level, goal) ? find_model({}) : std::nullopt;
}

/// The last rows come first: they have new objects, on which the path says least.
std::optional<guard::Verdict> CaseTable::find_model(const Truth& among,
                                                    const std::optional<Restriction>& goal) {
  candidates_.clear();
  for (std::uint32_t w = rows_.end_word(); w-- > rows_.first_word();) {
    for (Word left = rows_.live(w) & among[w].holds; left != 0; left ^= std::bit_floor(left)) {
      const Row row = w * kWordBits + static_cast<Row>(std::bit_width(left) - 1);
      if (constraints_.model(rows_.constraint(row)) != nullptr)
        return sat_verdict(model_of(row, goal));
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
    if (answer == Answer::sat) return sat_verdict(model_of(row, goal));
    if (answer == Answer::unknown) return std::nullopt;
  }
  return unsat_verdict();
}

guard::ModelPtr CaseTable::model_of(Row row, const std::optional<Restriction>& goal) const {
  auto model = std::make_shared<guard::Model>(*constraints_.model(rows_.constraint(row)));
  for (; row != 0; row = rows_.origin(row).parent) {
    const Split& split = rows_.origin(row);
    if (split.kind == Split::Kind::values) {
      set_value(*model, split.unknown, split.least + row - split.first);
    } else if (split.kind == Split::Kind::zero_test && row != split.first) {
      const guard::ChoiceId choice(split.unknown.index());
      if (model->pick(choice) == 0) model->set(choice, free_value(choice));
    }
  }
  if (goal) model->set(goal->choice, goal->free_value);
  return model;
}

std::uint64_t CaseTable::work() const {
  constexpr std::uint64_t kStepsOfUnit = 250;
  return truths_.steps() / kStepsOfUnit + constraints_.work();
}

}  // namespace heapsum::solver::table
