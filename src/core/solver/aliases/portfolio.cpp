// SPDX-License-Identifier: Apache-2.0
#include "aliases/portfolio.hpp"

#include "aliases/relaxation.hpp"
#include "limits.hpp"

namespace heapsum::solver::aliases {

constexpr std::size_t kFewCases = 4;

Portfolio::Portfolio(Workspace& ws, guard::Terms& terms, const ChainOptions& options)
    : ws_(ws),
      terms_(terms),
      limits_(options.limits),
      confirms_(options.confirms),
      chain_(make_chain(terms, options)),
      numbers_(ws, terms, *chain_),
      search_(ws, numbers_, options.limits),
      sweep_(ws, search_, chain_->stats(), options.limits),
      arithmetic_(terms) {}

Outcome Portfolio::counted(std::uint64_t Stats::*stage, Outcome found) {
  ++stats_.queries;
  ++(stats_.*stage);
  return found;
}

Outcome Portfolio::at_once(Memo& memo, const Goal& goal) {
  if (memo.is_contradictory) return counted(&Stats::closure, {Outcome::Form::nothing});
  // The last model has made its choices for all but the newest entries, so it mostly needs only a few more.
  if (!bring_up(memo.witness)) memo.witness = memo.root;
  if (Outcome found = search_.run(*memo.witness, goal, 4 * first_budget()); found.model)
    return counted(&Stats::model, found);
  if (refutes(memo, goal) || search_.is_too_deep(*memo.root, goal))
    return counted(&Stats::closure, {Outcome::Form::nothing});
  // The last model may only have the wrong index. A search starts with a likely one, where a sweep would go through all.
  if (!ws_.indices.has_many()) return {};
  Outcome found = search_.run(*memo.root, goal, 4 * first_budget());
  return found.is_decided() ? counted(&Stats::search, std::move(found)) : Outcome{};
}

Outcome Portfolio::by_few_cases(Memo& memo, const Goal& goal, std::vector<Case>& passed) {
  if (!memo.has_few_cases || memo.is_contradictory || goal.beyond != Goal::Beyond::nothing)
    return {};
  Outcome found = sweep_.run(memo.cases, goal, 4 * first_budget(), passed);
  memo.has_few_cases = found.is_decided() && passed.size() <= 2 * kFewCases;
  return found.is_decided() ? counted(&Stats::cases, std::move(found)) : Outcome{};
}

bool Portfolio::survey(Memo& memo, TermId t, std::vector<Case>& seen) {
  constexpr std::uint64_t kBudgets = 64;
  const bool is_whole = !search_.is_stopped() &&
                        sweep_.survey(memo.cases, t, kBudgets * first_budget(), seen) &&
                        !seen.empty();
  memo.has_few_cases = is_whole && seen.size() <= kFewCases;
  if (is_whole) {
    counted(&Stats::cases, {});
  } else {
    memo.cases.push_all(seen);
  }
  return is_whole;
}

bool Portfolio::refutes(Memo& memo, const Goal& goal) {
  // The images are made outside the attempt, so that the path keeps them.
  return !numbers_.holds(memo.root) || search_.refutes(*memo.root, goal);
}

/// The budgets double. The sweep gets the larger share, because its work lasts.
Outcome Portfolio::in_turns(Memo& memo, const Goal& goal, std::vector<Case>& passed) {
  constexpr std::uint64_t kShareOfSweep = 4;
  Advice advice{memo.witness.get()};
  // The definitions of the goal's own terms are split first.
  for (const Fact& f : goal.facts)
    for (const TermId t : {f.form == Fact::Form::among ? f.a : f.b, f.a})
      advice.hard.push_back({.kind = Split::Kind::read_over_write, .cause = t});
  const std::uint64_t least = first_budget(),
                      most = std::uint64_t{limits_.effort} * 1000 * kWorkOfUnit;
  std::uint64_t relaxed_at = 0;
  for (std::uint64_t swept = 0, searched = 0;
       (most == 0 || swept + searched < most) && !search_.is_stopped();) {
    if (goal.beyond == Goal::Beyond::nothing &&
        swept + searched >= std::max(patience_ * least, 4 * relaxed_at)) {
      relaxed_at = swept + searched;
      if (Outcome found = relaxed(memo, goal, relaxed_at); found.is_decided())
        return counted(&Stats::relaxation, found);
    }
    const bool sweeps = swept <= kShareOfSweep * (searched + least);
    const std::uint64_t before = ws_.work;
    Outcome found = sweeps ? sweep_.run(memo.cases, goal, least + swept, passed)
                           : search_.run(*memo.root, goal, least + searched, &advice);
    if (found.is_decided()) return counted(sweeps ? &Stats::cases : &Stats::search, found);
    (sweeps ? swept : searched) += ws_.work - before;
  }
  return counted(&Stats::unknown, {});
}

guard::Verdict Portfolio::ask_learner(Formula f, unsigned effort) {
  if (effort > 2 * effort_of_learner_) {
    ChainOptions options{.limits = limits_, .confirms = confirms_};
    options.limits.effort = effort_of_learner_ = effort;
    learner_ = make_chain(terms_, options);
  }
  const Stats before = learner_->stats();
  guard::Verdict verdict = learner_->ask({}, f);
  Stats asked = since(learner_->stats(), before);
  asked.queries -= std::exchange(asked.unknown, 0);  // the search goes on, so nothing is left open
  asked.slowest.clear();
  stats_ = stats_ + asked;
  return verdict;
}

/// Its size and effort are in proportion to the work that the query has taken.
Outcome Portfolio::relaxed(Memo& memo, const Goal& goal, std::uint64_t work) {
  constexpr std::uint64_t kWorkOfNode = 32, kMostNodes = 100'000, kLeastEffort = 200,
                          kWorkOfLearnerEffort = 250 * kWorkOfUnit;
  const Relaxed query =
      relaxed_query(ws_, terms_, {*memo.root, goal}, std::min(work / kWorkOfNode, kMostNodes));
  if (query.formula.is_true()) return {};
  // Arithmetic may go to Z3, which then uses up its turn. So it waits until the splits have cost as much as that turn.
  const std::uint64_t turn = limits_.effort == 0
                                 ? kLeastEffort
                                 : std::min<std::uint64_t>(kLeastEffort, limits_.effort / 4);
  if (work < turn * kWorkOfEffort * kWorkOfUnit &&
      arithmetic_.needed(query.formula) == Reasoning::arithmetic)
    return {};
  for (const Formula f : {query.formula, terms_.both(query.formula, query.congruence)}) {
    const guard::Verdict verdict =
        ask_learner(f, static_cast<unsigned>(kLeastEffort + work / kWorkOfLearnerEffort));
    if (!verdict.may_hold()) return {Outcome::Form::nothing};
    if (!verdict.model) break;
    // The model ignores bounds and classes, so its aliases are only where a short search starts.
    guard::Evaluator evaluator(terms_);
    Closure near(*memo.root);
    for (const auto& [atom, alias] : query.aliases)
      if (evaluator.holds(atom, verdict.model) && !search_.refutes(near, {.facts = {&alias, 1}}))
        near.assume(alias, 0);
    if (Outcome found = search_.run(near, goal, 10 * first_budget()); found.model) return found;
  }
  patience_ *= 2;
  return {};
}

void Portfolio::before_fork(Memo& memo) {
  // Many paths never need the images of their root, so those are made in batches.
  constexpr std::size_t kBatch = 16;
  if (memo.root->checked.count + kBatch <= ws_.view.tests.size()) numbers_.holds(memo.root);
  sweep_.refine(memo.cases, first_budget());
}

Outcome Portfolio::solve(Memo& memo, const Goal& goal) {
  std::vector<Case> passed;
  Outcome found = by_few_cases(memo, goal, passed);
  memo.cases.push_all(passed);
  if (!found.is_decided()) found = at_once(memo, goal);
  if (found.is_decided()) return found;
  found = search_.run(*memo.root, goal, 4 * first_budget());
  if (found.is_decided()) return counted(&Stats::search, found);
  found = in_turns(memo, goal, passed);
  memo.cases.push_all(passed);
  return found;
}

}  // namespace heapsum::solver::aliases
