// SPDX-License-Identifier: Apache-2.0
// The fixpoint. It starts again whenever it learns that callers can hold one more class, that a field is a counter, or that the
// code looks into an argument.
#include "search.hpp"

#include <functional>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "audit.hpp"

namespace heapsum::closure {
namespace {

/// A bug leaves broken states, of which there are very many.
constexpr task::Work kWorkAfterBug = 1'500'000;

/// A constructor goes by its class, so that the list does not read like calls.
std::string first_few(const std::set<std::string>& members) {
  std::set<std::string> names;
  for (const std::string& member : members)
    names.insert(
        without_twins(member.starts_with("new ") ? member.substr(member.find(' ') + 1) : member));
  constexpr std::ptrdiff_t kFew = 2;
  const std::ptrdiff_t shown = std::ssize(names) <= kFew + 1 ? std::ssize(names) : kFew;
  return fmt::format(
      "{}{}", fmt::join(names.begin(), std::next(names.begin(), shown), ", "),
      shown < std::ssize(names) ? fmt::format(" and {} more", std::ssize(names) - shown) : "");
}

Evidence search_once(callers::Api& api, const drivers::Drivers& drivers, Shared& shared) try {
  const Surface surface(api, shared.request, shared.held);
  // The surface and its driver compare each member with each class of the nest, and each new held class needs new ones.
  shared.work += surface.members().size() * surface.inside().size();
  std::vector<drivers::Callable> items;
  for (const Member& m : surface.members()) items.push_back(m.callable);
  items.insert(items.end(), surface.makers().begin(), surface.makers().end());
  if (const auto menu = drivers::menu_driver(api, shared.request.owner, items))
    return Search(shared, surface, drivers.target(*menu)).evidence();
  return {.owner = shared.request.owner,
          .obstacles = {{Rule::every_writer_runs, {}, "the members do not fit into a driver"}}};
} catch (const std::bad_alloc&) {
  return {.owner = shared.request.owner,
          .obstacles = {{Rule::only_size_cuts, {}, "memory ran out"}}};
}

}  // namespace

Evidence Search::evidence() && {
  for (const Obstacle& obstacle : surface_.obstacles()) note(obstacle);
  if (shared_.has_one_bin) paths_.opaque().use_one_bin();
  Evidence all;
  do {
    all = explore();
  } while (std::exchange(must_restart_, false));
  if (!is_void() || !stop_.empty()) add_unguarded();
  if (std::ranges::count(all.obstacles, nullptr, &Obstacle::only_for) == 0)
    std::ranges::move(omissions(surface_, all, bounded_), std::back_inserter(all.obstacles));
  add_needed_members(all);
  std::set<std::string> names;
  for (const Member& m : surface_.members())
    if (is_driven(m) && (!m.is_default || called_.contains(&m))) {
      names.insert(m.shown());
      if (m.is_excluded) all.excluded.insert(m.shown());
    }
  all.members = names.size();
  shared_.has_one_bin |= paths_.opaque().needs_one_bin();
  all.has_writable_fields = surface_.has_writable_fields(request_.owner);
  all.work = shared_.work += world_.work();
  return all;
}

Evidence Search::explore() {
  frontier_ = {};
  at_bound_.clear();
  bound_ = kNodes;
  found_.nodes = 0;
  found_.with_handles = kMostNodes + 1;
  found_.called.clear();
  // While only one of two equal fields was a counter, states had forgotten that they are equal.
  std::erase_if(found_.obstacles,
                [](const Obstacle& o) { return o.rule == Rule::failures_are_confirmed; });
  unless_returning_.clear();
  guards_ = {};
  unguarded_.clear();
  called_.clear();
  for (const auto& [of, name] : shared_.counters) found_.counters.insert(name);
  called_plainly_.clear();
  differing_.clear();
  plain_sizes_ = sizes_ = {};
  has_cut_width_ = false;
  work_alone_ = 0;
  paths_.coverage().forget_runs();
  frontier_.add(states_.after({world_.start()}, Held(kRoots), bound_),
                {.is_plain = request_.puts_plain_first && shared_.covered.with_handles < kNodes});
  const bool has_ended = drain({});
  if (!has_ended && !stop_.empty())
    note({Rule::only_size_cuts, "some states", fmt::format("are unexplored, because {}", stop_)});
  if (is_void() && stop_.empty()) return found_;
  found_.is_stopped = !stop_.empty();
  return widened(so_far());
}

bool Search::drain(Frontier::Scope scope, std::optional<task::Work> until) {
  frontier_.limit_to(scope);
  const auto is_cut_off = [&] { return is_void() || !reason_to_stop().empty(); };
  bool is_cut = false;
  while (!is_cut) {
    // The class stays open, so only its failures and its covered members are left to find.
    if (has_obstacle() && frontier_.scope().with_handles < kNodes) {
      frontier_.limit_to(scope = {kNodes});
      until.reset();
    }
    const auto turn = frontier_.next(head_start());
    if (!turn) break;
    const Frontier::Found& from = frontier_[turn->state];
    if (turn->members != Frontier::Turn::Members::plain && sizes_.nodes == 0)
      found_.nodes = std::min(std::max(found_.nodes + 1, from.rank()) - 1, bound_);
    const task::Work before = work();
    expand(*turn);
    if (!from.has_handles) work_alone_ += work() - before;
    if (!is_cut_off()) note_plain_progress();
    is_cut = is_cut_off() || (until && work() > *until);
  }
  if (!is_cut) {
    // Without a state that waits, the smaller bound leaves nothing out.
    while (scope.with_handles < bound_ && !frontier_.waits({scope.with_handles + 1}))
      ++scope.with_handles;
    sizes_ = {bound_, scope.with_handles};
    found_.nodes = bound_;
    found_.with_handles = sizes_.with_handles;
    if (!has_lost_state_) note_covered(called_, {kNodes, std::min(sizes_.with_handles, kNodes)});
  }
  note_covered(called_plainly_, plain_sizes_);
  return !is_cut;
}

/// They only show that code which no careful call has run is not for larger states.
bool Search::needs_careless_states() const {
  return surface_.is_trusting() && !has_obstacle() && !shared_.failures.has_bug() &&
         (!paths_.coverage().unreached().empty() ||
          std::ranges::any_of(surface_.members(), std::bind_front(&Search::has_never_run, this)));
}

/// A member of the new version runs only after its twin.
bool Search::is_driven(const Member& m) const {
  return m.invariant.empty() &&
         (m.receiver.empty() ? !is_twin(m.callable.name.owner)
                             : !surface_.is_pair() || shared_.held_by_old.contains(m.receiver));
}

bool Search::has_never_run(const Member& m) const {
  return m.method != nullptr && !m.is_excluded && !m.is_default &&
         (is_driven(m) || !m.invariant.empty()) && !found_.called.contains(m.method);
}

bool Search::has_obstacle() const {
  return std::ranges::count(found_.obstacles, nullptr, &Obstacle::only_for) > 0;
}

bool Search::has_unreached_lines() const {
  const CodeCoverage& code = paths_.coverage();
  return (found_.obstacles.empty() && !code.unreached().empty()) ||
         std::ranges::any_of(request_.suspects,
                             [&](const Site& site) { return !code.lines().contains(site.line); });
}

Evidence Search::so_far() {
  for (const Member& m : surface_.members())
    if (const auto lack = operands_.lack(request_.owner, m, attached_); lack && is_driven(m))
      note(m, *lack);
  Evidence all = found_;
  all.states = frontier_.size();
  all.lines = paths_.coverage().lines();
  if (surface_.is_trusting()) add_grounds(all);
  if (surface_.is_pair()) add_pair_evidence(all);
  if (has_obstacle()) return all;
  // The printed bound on lengths is about the caller's choices.
  if (paths_.has_cut_lengths() && paths_.opaque().has_random_numbers())
    all.obstacles.push_back(
        {Rule::only_size_cuts,
         {},
         fmt::format("an array of more than {} elements, whose length may be random, was left out",
                     kChosenLength)});
  std::ranges::move(paths_.coverage().unreached(&all.excluded), std::back_inserter(all.obstacles));
  const bool has_too_large = at_bound_.contains(0);
  for (const Member& m : surface_.members())
    if (surface_.is_trusting() && has_never_run(m))
      all.obstacles.push_back(
          {Rule::only_size_cuts, m.shown(),
           has_too_large ? fmt::format("never ran, because a new object has more than {} {}",
                                       bound_, *found_.bounded.begin())
                         : "never ran, because no public calls build an object for it",
           nullptr, has_too_large ? "" : m.pattern});
  std::ranges::move(obstacles_of_throws(), std::back_inserter(all.obstacles));
  if (!shared_.failures.has_bug()) limit_to_seen_writes(all);
  return all;
}

/// No call has seen what such a write does, so the claim ends at the size at which it first happens.
void Search::limit_to_seen_writes(Evidence& to) const {
  std::set<const Member*> unseen;
  for (const auto& [m, size] : paths_.coverage().unseen_writes())
    if (m->is_excluded)
      to.unfollowed.insert(m->shown());
    else if (size >= kLeastClaimed)
      to.nodes = std::min(to.nodes, size);
    else
      unseen.insert(m);
  for (const Member* m : unseen)
    to.obstacles.push_back(
        {Rule::only_size_cuts, m->shown(),
         fmt::format("has a write after which every state is larger than {}", bound_), nullptr,
         m->pattern});
}

std::vector<Obstacle> Search::obstacles_of_throws() const {
  std::vector<Obstacle> all = guards_.found(surface_).obstacles;
  for (const Member& m : surface_.members()) {
    if (std::ranges::any_of(not_removing_, [&](const auto& use) {
          return use.first == &m && removing_.contains(use);
        }))
      all.push_back({Rule::failures_are_confirmed, m.shown(),
                     "throws UnsupportedOperationException in only some plain loops", nullptr,
                     m.pattern});
    const auto at = only_throwing_.find(&m);
    if (at == only_throwing_.end() || !surface_.is_trusting()) continue;
    if (!at->second.empty())
      all.push_back(
          {Rule::failures_are_confirmed, m.shown(),
           fmt::format("throws {} from a method that it calls, and never returns", at->second),
           m.method, m.pattern});
    else if (unless_returning_.contains(&m))
      all.push_back(
          {Rule::failures_are_confirmed, m.shown(), unless_returning_.at(&m), nullptr, m.pattern});
  }
  return all;
}

std::string Search::bound_of_containers() const {
  return fmt::format("new, modifiable arguments of up to two elements ({})",
                     fmt::join(containers_, ", "));
}

void Search::add_grounds(Evidence& to) const {
  to.helpers = surface_.helpers();
  if (paths_.has_cut_lengths())
    to.bounds.insert(fmt::format("chosen array lengths up to {}{}", kChosenLength,
                                 paths_.has_raised_lengths() ? " or the least possible" : ""));
  if (has_cut_width_)
    to.bounds.insert(
        fmt::format("at most {} cells in an array that is written at an unknown index", width_));
  if (!orders_.empty())
    to.bounds.insert(fmt::format("{} order as comparator", fmt::join(orders_, " or ")));
  if (!containers_.empty()) to.bounds.insert(bound_of_containers());
  if (!surface_.encapsulated().empty())
    to.trusted.insert(
        {"encapsulated", "callers write no field, read only public ones and construct no node: " +
                             first_few(surface_.encapsulated())});
  const OpaqueSteps& steps = paths_.opaque();
  if (has_nulls_ || (has_left_null_ && (!stop_.empty() || is_void())))
    to.trusted.insert({"non-null-arguments",
                       fmt::format("callers pass null only to @Nullable parameters{}",
                                   steps.has_called_back() ? ", and no callback returns it" : "")});
  if (steps.has_called_back())
    to.trusted.insert({"lawful-callbacks",
                       "a callback returns any value, does not throw, and does not call back"});
  if (steps.has_used_agreement())
    to.trusted.insert({"consistent-order", "compareTo returns 0 exactly for equal elements"});
  if (has_iterators_)
    to.trusted.insert(
        {"careful-iteration",
         "next is called only where hasNext would be true or has just been, and previous "
         "likewise; set and one remove follow either; and a write ends the use of other "
         "iterators, unless its method has the name of a query of the JDK, such as get"});
  if (const std::vector<std::string> facts = guards_.found(surface_).facts; !facts.empty())
    to.trusted.insert({"guarded-calls", fmt::format("{}", fmt::join(facts, "; "))});
  if (const auto method = with_effects_in_assertion(surface_))
    to.trusted.insert({"assertions", fmt::format("assertions are enabled in {}, as with java -ea",
                                                 without_twins(*method))});
  if (paths_.coverage().has_recursion())
    to.trusted.insert(
        {"shallow-recursion", "recursion over a finite structure does not overflow the stack"});
  if (paths_.opaque().has_compared())
    to.trusted.insert({"lawful-elements",
                       "elements can be compared with each other, keep the contracts of equals, "
                       "hashCode and compareTo, do not call "
                       "back, and are not part of the structure"});
}

std::string_view Search::reason_to_stop() {
  if (surface_.is_trusting() && shared_.failures.has_bug() && !work_at_bug_) work_at_bug_ = work();
  if (shared_.failures.are_suspects_confirmed())
    stop_ = "calls had reached every failure";
  else if (shared_.has_difference)
    stop_ = "the search had found a difference";
  else if (work_at_bug_ && work() > *work_at_bug_ + kWorkAfterBug)
    stop_ = "the search had found a bug";
  else if (work() > most_work_)
    stop_ = "the search reached its limit on work";
  else if (request_.budget.is_over())
    stop_ = "the search reached the limit on time or memory";
  return stop_;
}

void Search::note(const Member& m, Obstacle obstacle) {
  if (m.is_excluded) {
    if (!m.is_observer) found_.unfollowed.insert(m.shown());
    return;
  }
  obstacle.what = m.shown();
  obstacle.pattern = m.pattern;
  if (m.is_observer) obstacle.only_for = m.method;
  note(std::move(obstacle));
}

void Search::note(Obstacle obstacle) {
  if (std::ranges::none_of(found_.obstacles, [&](const Obstacle& known) {
        return known.what == obstacle.what && known.only_for == obstacle.only_for;
      }))
    found_.obstacles.push_back(std::move(obstacle));
}

Evidence close(callers::Api& api, const drivers::Drivers& drivers, const Request& request) {
  Shared shared{request, {api, request}, {request.owner}};
  if (request.other) shared.held.insert(twin_name(request.owner));
  Evidence found;
  const auto learned = [&] { return std::pair(shared.held.size(), shared.has_one_bin); };
  for (std::pair<std::size_t, bool> before; std::exchange(before, learned()) != learned();)
    found = search_once(api, drivers, shared);
  found.covered = shared.covered;
  found.costly = shared.costly;
  found.is_of_pair = request.other.has_value();
  shared.failures.tell(found);
  for (Obstacle& one : found.obstacles) {
    one.what = without_twins(one.what);
    one.why = without_twins(one.why);
  }
  return found;
}

}  // namespace heapsum::closure
