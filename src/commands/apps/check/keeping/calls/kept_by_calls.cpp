// SPDX-License-Identifier: Apache-2.0
#include "kept_by_calls.hpp"

#include <algorithm>
#include <functional>
#include <ranges>

#include <heapsum/apps/check/brief_scans.hpp>
#include <heapsum/projects/selection.hpp>

#include "broken_laws.hpp"
#include "explanation.hpp"
#include "keeping/verdicts.hpp"
#include "passes.hpp"
#include "walks.hpp"

namespace heapsum::check {

namespace {

constexpr Work kWorkOfKeptStates = 2'500'000, kSharesOfKeptStates = 2;

std::vector<programs::Entry> resolved_entries(const programs::TargetList& list,
                                              const Budget& budget) {
  std::vector<programs::Entry> all;
  all.reserve(list.methods.size());
  for (std::size_t at = 0; at < list.methods.size(); ++at)
    all.push_back(resolved_entry(list, at, budget));
  return all;
}

bool lacks_calls(const CheckedMethod& m) {
  return std::ranges::any_of(m.table.confirmed(), [](const verdict::Confirmed& failure) {
    return failure.defect.kept.breakage && !failure.defect.not_made.empty();
  });
}

BreakingCalls calls_of_states(const closure::Reached& failure) {
  const report::Defect& d = failure.confirmed.value();
  BreakingCalls found{.calls = d.scenario.calls, .is_on_jvm = d.is_on_jvm};
  for (const std::string& statement : d.scenario.statements)
    found.statements.push_back(statement.substr(0, statement.size() - 1));
  return found;
}

}  // namespace

KeptByCalls::KeptByCalls(const programs::TargetList& list, const Settings& settings,
                         task::Deadline end, jvm::Machine* java)
    : list_(list),
      settings_(settings),
      end_(end),
      searcher_(list, settings, end, java),
      entries_(resolved_entries(list, budget())) {}

bool KeptByCalls::may_call() const {
  return settings_.scans != nullptr && settings_.has_second_opinion && settings_.admits_walks &&
         settings_.trust == jvm::Trust::caged && !budget().is_expired();
}

/// Under a selection, nothing shows that the other methods keep the shape that --assume-tree states.
bool KeptByCalls::has_walks() const {
  return may_call() && !(settings_.is_selection && list_.project->wanted().assumes_tree);
}

void KeptByCalls::announce(const report::Defect& d) const {
  if (settings_.on_defect) settings_.on_defect(d);
  if (!settings_.on_interim) return;
  report::CheckFindings so_far;
  so_far.defects = {d};
  settings_.on_interim(so_far);
}

std::set<std::size_t> KeptByCalls::walk_first() {
  std::set<std::size_t> broken;
  if (!has_walks() || !pass::kFirstWalks.runs()) return broken;
  found_ = walk_with_checkers(list_, settings_, *searcher_.operator->(), WalkEffort::brief);
  explain(found_, *list_.project, searcher_->api(), budget());
  for (const BreakingCalls& calls : found_)
    if (const auto culprit = culprits_.plain_culprit(calls);
        culprit && broken.insert(*culprit).second)
      announce(culprits_.defect_of(calls, *culprit));
  return broken;
}

/// A break that fails the check anyway explains the wrong results that follow it. A baseline or --fail-on may excuse that break.
void KeptByCalls::test_laws() {
  const bool is_broken = !settings_.failing && std::ranges::any_of(found_, [&](const auto& calls) {
    return culprits_.plain_culprit(calls).has_value();
  });
  const bool is_wanted = settings_.ignored.empty() || settings_.requires_contents;
  if (is_wanted && !is_broken && may_call() && pass::kLaws.runs())
    wrong_results_ = settings_.scans->test_laws(classes_with_checkers(list_, searcher_->api()));
}

void KeptByCalls::add_laws(std::span<CheckedMethod> checked) {
  BrokenLaws(*list_.project, searcher_->api(), culprits_, entries_).add(wrong_results_, checked);
}

void KeptByCalls::add_walks(std::span<CheckedMethod> checked) {
  for (const BreakingCalls& calls : found_) culprits_.add(calls, checked);
  const auto is_explained = [&](const CheckedMethod& m) {
    return std::ranges::any_of(m.table.confirmed(), [](const verdict::Confirmed& failure) {
      return failure.defect.kept.refusal.empty() && !failure.defect.made_by.empty();
    });
  };
  if (std::ranges::none_of(checked, is_explained) && has_walks() && pass::kLastWalks.runs()) {
    auto later =
        walk_with_checkers(list_, settings_, *searcher_.operator->(), WalkEffort::thorough);
    explain(later, *list_.project, searcher_->api(), budget());
    for (const BreakingCalls& calls : later) culprits_.add(calls, checked);
    found_.append_range(later | std::views::as_rvalue);
  }
  for (const BreakingCalls& calls : found_) culprits_.refute_separation(calls, checked);
}

std::vector<std::string> KeptByCalls::add_states(std::span<CheckedMethod> checked) {
  bool is_open = false, is_broken = false;
  for (const CheckedMethod& m : checked) {
    const report::Verdict gate = apart_from_refusals(settings_, m.table);
    is_open |= gate == report::Verdict::inconclusive;
    is_broken |= gate == report::Verdict::violation;
  }
  is_open &= !is_broken && !settings_.is_selection;
  std::vector<std::string> claims;
  if (!(is_open || std::ranges::any_of(checked, lacks_calls)) || settings_.calls ||
      !settings_.admits_walks || !pass::kKeptStates.runs())
    return claims;
  Work left = std::min(kWorkOfKeptStates,
                       settings_.how.budget.work().value_or(~Work{0}) / kSharesOfKeptStates);
  const std::vector<std::string> classes = classes_with_checkers(list_, searcher_->api());
  for (const auto& [n, name] : std::views::enumerate(classes)) {
    if (searcher_->structure_of(name) != name || left == 0 || budget().is_expired()) continue;
    const closure::Evidence found =
        searcher_->search({.owner = name,
                           .most_work = left / static_cast<Work>(std::ssize(classes) - n),
                           .aim = closure::Aim::any_failure,
                           .invariants = list_.project->wanted().assumed},
                          end_);
    left -= std::min(left, found.work);
    for (const closure::Reached& failure : found.failures)
      if (failure.confirmed && !failure.is_odd &&
          failure.site.thrown == closure::kBrokenInvariant &&
          failure.confirmed->scenario.calls.size() > 1)
        culprits_.add(calls_of_states(failure), checked);
    if (is_open && found.failures.empty() && found.obstacles.empty() &&
        found.doubts(nullptr).empty())
      claims.push_back(found.claim({}));
  }
  return claims;
}

}  // namespace heapsum::check
