// SPDX-License-Identifier: Apache-2.0
#include "ledger.hpp"

#include <algorithm>

#include <heapsum/java/other_order.hpp>
#include <heapsum/report/describe.hpp>

#include "java/forged_cycle.hpp"
#include "labels/cause.hpp"

namespace heapsum::check {

using semantics::OutcomeKind;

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

/// Finding the call takes a concrete run, so it is done for a few of the paths that end alike.
std::optional<Ledger::Origin> Ledger::origin_of(const Site& site, const semantics::Config& failed) {
  if (places_.java() == nullptr || places_.java()->is_users(site.where))
    return Origin(site, std::nullopt);
  const std::vector<semantics::Event> events = failed.history.events();
  const auto own = std::find_if(events.rbegin(), events.rend(), [&](const semantics::Event& e) {
    return semantics::is_decision(e) && places_.java()->is_users(e.where);
  });
  const auto last = own == events.rend() ? std::nullopt : std::optional(own->where);
  const auto after = static_cast<std::size_t>(own - events.rbegin());
  if (++alike_[{site, last, after, needs_null(failed)}] > 2 * kPathsKept) return {};
  const auto call =
      report::library_call(places_.source(), failed, [&] { return desk_.any_input_of(failed); });
  return Origin(site, call ? call : last);
}

bool Ledger::needs_null(const semantics::Config& failed) const {
  return places_.java() != nullptr && !null_arguments(program_, failed).empty();
}

/// Such paths must leave room for a recursion that the program causes.
bool Ledger::seems_forged(const semantics::Config& cut) const {
  if (places_.java() == nullptr || !cut.path.model()) return false;
  const auto input = desk_.any_input_of(cut);
  return input && has_forged_cycle(*places_.java(), cut, *input);
}

void Ledger::keep(std::vector<semantics::Config>& kept, const semantics::Config& failed) const {
  const auto nulls = std::ranges::find_if(kept, [&](const auto& c) { return needs_null(c); });
  const bool is_null = needs_null(failed);
  if (static_cast<std::size_t>(is_null ? kept.end() - nulls : nulls - kept.begin()) < kPathsKept)
    kept.insert(is_null ? kept.end() : nulls, failed);
}

void Ledger::see(const semantics::Config& ended) {
  const semantics::Outcome& outcome = ended.outcome();
  ++paths_;
  if (outcome.kind == OutcomeKind::excluded) ++excluded_;
  look_at(ended.history);
  if (outcome.kind == OutcomeKind::unsupported) unsupported_.insert(outcome.where);
  if (outcome.bound == semantics::Bound::calls || outcome.bound == semantics::Bound::stack) {
    std::vector<semantics::Config>& kept = deep_[outcome.where];
    if (kept.size() < kPathsKept && !seems_forged(ended)) kept.push_back(ended);
  }
  if (outcome.bound == semantics::Bound::iterations && places_.java() != nullptr &&
      places_.java()->is_users(outcome.where)) {
    std::vector<semantics::Config>& kept = loops_[outcome.where];
    if (kept.size() < 2 * kPathsKept) kept.push_back(ended);
  }
  if (outcome.kind == OutcomeKind::returned || semantics::is_error(outcome.kind)) ++ended_;
  if (const auto* truth = std::get_if<guard::Formula>(&outcome.value); truth && truth->is_false())
    ++returned_false_;
  if (!semantics::is_error(outcome.kind) || is_allowed(program_, outcome.where)) return;
  const Site site{outcome.kind, outcome.where};
  looked_at_.insert(site);
  // Failures in other orders must leave room for one that a JVM shows.
  const auto is_here = [&](const auto& kept) { return kept.first.first == site; };
  if (java::has_other_order(program_, ended) && std::ranges::any_of(failures_, is_here)) return;
  const std::optional<Origin> origin = origin_of(site, ended);
  if (origin) keep(failures_[*origin], ended);
}

}  // namespace heapsum::check
