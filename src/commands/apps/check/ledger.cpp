// SPDX-License-Identifier: Apache-2.0
#include "ledger.hpp"

#include <algorithm>

#include <heapsum/explore/concrete.hpp>
#include <heapsum/java/other_order.hpp>
#include <heapsum/report/describe.hpp>
#include <heapsum/semantics/invariants.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/task/clauses.hpp>

#include <heapsum/blame/cause.hpp>
#include "java/forged_cycle.hpp"
#include "java/nesting.hpp"

namespace heapsum::check {

using semantics::OutcomeKind;

namespace {

/// Returns each expression at which the path has thrown, after the user's last expression before it.
std::vector<syntax::ExprId> throws_of(const java::JavaView& view,
                                      const std::vector<semantics::Event>& events) {
  std::vector<syntax::ExprId> all;
  syntax::ExprId own{};
  for (const semantics::Event& e : events) {
    if (!semantics::is_decision(e)) continue;
    const syntax::Node& node = view.program()[e.where].node;
    if (view.is_users(e.where)) own = e.where;
    if (std::holds_alternative<syntax::Throw>(node) || is_run_time_error(node, e))
      all.insert(all.end(), {own, e.where});
  }
  return all;
}

}  // namespace

void Ledger::look_at(const semantics::History& history) {
  const std::size_t seen = history.shared_with(last_looked_at_);
  last_looked_at_ = history;
  for (const semantics::Event& event : history.events_after(seen)) {
    if (places_.java() != nullptr) taken_.note(event);
    for (const Site& site : check::looked_at(program_, event)) looked_at_.insert(site);
    if (event.kind == semantics::Event::Kind::branch)
      for (const Site& site : assertions_.tested_by(event.where)) looked_at_.insert(site);
  }
}

/// The code of a contract throws again what the contract does not allow, and that is its own failure.
bool Ledger::may_throw_again(syntax::ExprId at) {
  return blame::throws_variable(program_, at) &&
         task::as_written(target_, places_[at]).text == places_[at].text;
}

std::optional<Ledger::Origin> Ledger::by_concrete_run(const Site& site,
                                                      const semantics::Config& failed) {
  const bool is_again = may_throw_again(site.where);
  const auto input = desk_.any_input_of(failed);
  const auto raised = input ? blame::first_raised(program_, *input, failed) : std::nullopt;
  has_lost_origin_ |= is_again && !raised;
  if (!raised) return {};
  Origin origin{site};
  if (is_again && raised->stack.front().at != site.where)
    origin.first = Site{raised->kind, raised->stack.front().at};
  for (const explore::Active& call : raised->stack)
    if (places_.java()->is_users(call.at) && (calls_ == Calls::all || origin.calls.empty()))
      origin.calls.insert(call.at);
  return origin;
}

/// Finding the call takes a concrete run, so it is done for a few of the paths that end alike.
std::optional<Ledger::Origin> Ledger::origin_of(const Site& site, const semantics::Config& failed) {
  if (syntax::is_kept(program_, site.where)) {
    const semantics::Thrown* thrown = semantics::thrown_before_invariant(program_, failed.kont);
    return thrown == nullptr ? Origin{site} : Origin{site, {}, {thrown->at}};
  }
  if (places_.java() == nullptr) return Origin{site};
  const bool is_again = may_throw_again(site.where), is_own = places_.java()->is_users(site.where);
  if (is_own && !is_again && calls_ != Calls::all) return Origin{site};
  const std::vector<semantics::Event> events = failed.history.events();
  // Merged flows may have thrown at different expressions.
  has_lost_origin_ |= is_again && std::ranges::count(events, semantics::Event::Kind::join,
                                                     &semantics::Event::kind) > 0;
  if (is_again && calls_ != Calls::all &&
      ++rethrown_alike_[{site, throws_of(*places_.java(), events), needs_null(failed)}] >
          2 * kPathsKept)
    return {};
  if (is_again || calls_ == Calls::all)
    if (auto origin = by_concrete_run(site, failed)) return origin;
  if (is_own) return Origin{site};
  const auto own = std::find_if(events.rbegin(), events.rend(), [&](const semantics::Event& e) {
    return semantics::is_decision(e) && places_.java()->is_users(e.where);
  });
  const auto last = own == events.rend() ? std::nullopt : std::optional(own->where);
  const auto after = static_cast<std::size_t>(own - events.rbegin());
  if (++alike_[{site, last, after, needs_null(failed)}] > 2 * kPathsKept) return {};
  const auto call =
      report::library_call(places_.source(), failed, [&] { return desk_.any_input_of(failed); });
  Origin origin{site};
  if (call || last) origin.calls = {call ? *call : *last};
  return origin;
}

bool Ledger::needs_null(const semantics::Config& failed) const {
  return places_.java() != nullptr && !blame::null_arguments(program_, failed).empty();
}

/// Paths on which a collection contains itself must leave room for a recursion that the program causes.
void Ledger::keep_deep(const semantics::Config& cut) {
  std::vector<semantics::Config>& kept = deep_[cut.outcome().where];
  // An endless recursion tends to take the same branches at each level, as the first and the last path do.
  if (kept.size() > kPathsKept) kept.pop_back();
  if (kept.size() == kPathsKept) return kept.push_back(cut);
  if (places_.java() == nullptr || !cut.path.model()) return kept.push_back(cut);
  auto typed = within_type_arguments(*places_.java(), desk_.solver(), cut);
  if (!typed) return;
  const auto input = desk_.any_input_of(*typed);
  if (!input || !has_forged_cycle(*places_.java(), *typed, *input))
    return kept.push_back(*std::move(typed));
  // The constraint is large, so the solver gets it only where the simplest input breaks it.
  constexpr std::uint32_t kDeep = 100;
  constexpr std::uint64_t kSteps = 1'000'000;
  auto unforged = without_forged_nesting(*places_.java(), desk_.machine(), *std::move(typed));
  const auto other = unforged ? desk_.any_input_of(*unforged) : std::nullopt;
  if (unforged && other && !has_forged_cycle(*places_.java(), *unforged, *other) &&
      explore::beyond_stack(program_, *other, kDeep, kSteps))
    kept.push_back(*std::move(unforged));
}

bool Ledger::keep(std::vector<semantics::Config>& kept, const semantics::Config& failed) const {
  const auto nulls = std::ranges::find_if(kept, [&](const auto& c) { return needs_null(c); });
  const bool is_null = needs_null(failed);
  const bool is_first = is_null ? kept.empty() : nulls == kept.begin();
  if (static_cast<std::size_t>(is_null ? kept.end() - nulls : nulls - kept.begin()) < kPathsKept)
    kept.insert(is_null ? kept.end() : nulls, failed);
  return is_first;
}

std::optional<Ledger::Origin> Ledger::see(const semantics::Config& ended) {
  const semantics::Outcome& outcome = ended.outcome();
  ++paths_;
  if (outcome.kind == OutcomeKind::excluded) ++excluded_;
  look_at(ended.history);
  if (outcome.kind == OutcomeKind::unsupported) unsupported_.insert(outcome.where);
  if (outcome.bound == semantics::Bound::calls || outcome.bound == semantics::Bound::stack)
    keep_deep(ended);
  if (outcome.bound == semantics::Bound::iterations && places_.java() != nullptr &&
      places_.java()->is_users(outcome.where)) {
    std::vector<semantics::Config>& kept = loops_[outcome.where];
    if (kept.size() < 2 * kPathsKept) kept.push_back(ended);
  }
  if (outcome.kind == OutcomeKind::returned || semantics::is_error(outcome.kind)) ++ended_;
  if (const auto* truth = std::get_if<guard::Formula>(&outcome.value); truth && truth->is_false())
    ++returned_false_;
  if (!semantics::is_error(outcome.kind) || is_allowed(program_, outcome.where)) return {};
  const Site site{outcome.kind, outcome.where};
  looked_at_.insert(site);
  // Failures in other orders must leave room for one that a JVM shows.
  const auto is_here = [&](const auto& kept) { return kept.first.site == site; };
  if (java::has_other_order(program_, ended) && std::ranges::any_of(failures_, is_here)) return {};
  const std::optional<Origin> origin = origin_of(site, ended);
  return origin && keep(failures_[*origin], ended) ? origin : std::nullopt;
}

}  // namespace heapsum::check
