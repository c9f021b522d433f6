// SPDX-License-Identifier: Apache-2.0
// The stages that answer a query on a trace, cheapest first: the path's closure, its last model, and then in turns the sweep over its
// cases, a search from the closure, and the relaxation.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include <heapsum/solver/chain.hpp>

#include "aliases/sweep.hpp"
#include "sat/arithmetic.hpp"

namespace heapsum::solver::aliases {

inline guard::Answer answer_of(const Outcome& found) {
  if (found.form == Outcome::Form::nothing) return guard::Answer::unsat;
  return found.form == Outcome::Form::model ? guard::Answer::sat : guard::Answer::unknown;
}

/// A path's state in survey.hpp.
struct SurveyNotes {
  std::uint8_t forks_left = 0;  // it makes no survey after so many forks with many cases
  TermId term = kNullTerm;      // of the last survey
  KindSet kinds = kNoKind;      // its result

  /// The cases have refuted a test on kinds, so the next ones are likely to be forced too.
  void renew() { forks_left = 4; }
};

/// The solver's notes in a trace.
struct Memo {
  ClosurePtr root;     // the literals alone
  ClosurePtr witness;  // the last model
  CaseList cases{};
  bool is_contradictory = false;
  bool has_few_cases = false;  // then they cost less than the last model, which surveys leave stale
  SurveyNotes survey{};
};

class Portfolio {
 public:
  Portfolio(Workspace& ws, guard::Terms& terms, const ChainOptions& options);

  /// True if the closure of the literals fails with the goal.
  bool refutes(Memo& memo, const Goal& goal);
  /// Tries the closure and the last model.
  Outcome at_once(Memo& memo, const Goal& goal);
  /// Moves the cases that are seen not to admit the goal from the memo to `passed`.
  Outcome in_turns(Memo& memo, const Goal& goal, std::vector<Case>& passed);
  /// A short sweep, if the path has few cases. It moves them as `in_turns` does.
  Outcome by_few_cases(Memo& memo, const Goal& goal, std::vector<Case>& passed);
  /// Tries all stages, and keeps all cases.
  Outcome solve(Memo& memo, const Goal& goal);
  /// Does once what both sides would do for themselves.
  void before_fork(Memo& memo);
  /// Moves all cases to `seen`, as Sweep::survey does. Returns false, and keeps them in the memo, if they are too many or none.
  bool survey(Memo& memo, TermId t, std::vector<Case>& seen);
  /// A short search in one case.
  Outcome in_case(const Case& c, const Goal& goal) {
    return search_.run(*c.closure, goal, 4 * first_budget());
  }

  Sweep& sweep() { return sweep_; }
  ModelSearch& search() { return search_; }
  [[nodiscard]] Stats stats() const {
    Stats all = stats_ + chain_->stats();
    all.splits = search_.splits;
    return all;
  }

 private:
  /// About the work of a search that never backtracks.
  [[nodiscard]] std::uint64_t first_budget() const {
    return 200 +
           10 * (ws_.view.terms.size() + std::max(ws_.view.numbers.size(), ws_.view.tests.size()));
  }
  Outcome relaxed(Memo& memo, const Goal& goal, std::uint64_t work);
  guard::Verdict ask_learner(Formula f, unsigned effort);
  Outcome counted(std::uint64_t Stats::*stage, Outcome found);

  Workspace& ws_;
  guard::Terms& terms_;
  Limits limits_;
  bool confirms_;
  std::unique_ptr<Solver> chain_;
  NumberCheck numbers_;
  ModelSearch search_;
  Sweep sweep_;
  Arithmetic arithmetic_;
  Stats stats_;
  std::unique_ptr<Solver> learner_;  // the chain for relaxations
  unsigned effort_of_learner_ = 0;
  std::uint64_t patience_ =
      50;  // first budgets before a relaxation; it doubles after each one that fails
};

}  // namespace heapsum::solver::aliases
