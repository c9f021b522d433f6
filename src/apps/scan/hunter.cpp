// SPDX-License-Identifier: Apache-2.0
#include "hunter.hpp"

#include <algorithm>
#include <utility>

#include <heapsum/cage/temporary_folder.hpp>

#include "concrete.hpp"

namespace heapsum::scan {

Hunter::Hunter(const programs::Project& project, const Settings& settings,
               std::deque<Group>& groups, const Collection& collection, Ends ends)
    : project_(project),
      settings_(settings),
      groups_(groups),
      collection_(collection),
      ends_(ends),
      folder_(cage::temporary_folder()),
      java_(project.place().home, "", settings.trust) {
  for (const Group& group : groups)
    drivers_.emplace_back(*group.api, group.place, group.clauses, folder_.path());
  if (settings.trust != jvm::Trust::off) java_.warm_up();
}

check::Attempt Hunter::attempt_for(const Search& search) const {
  check::Attempt attempt{.patience = ends_.of_replays};
  attempt.how.budget = settings_.budget;
  attempt.how.budget.max_work = search.work;
  attempt.how.limits = task::with_length({.k = 2}, search.length);
  attempt.is_library = [this](const std::string& name) { return !project_.has(name); };
  attempt.is_wanted = [this, &search](const report::Defect& d) {
    const auto at = search.input == Input::symbolic ? std::nullopt : collection_.suspect(d);
    return at && !search.known.contains(*at);
  };
  return attempt;
}

Found Hunter::search(const Search& search, task::Deadline deadline) {
  if (const std::lock_guard lock(mutex_); std::exchange(group_, search.group) != search.group)
    java_.use(drivers_.at(search.group).class_path());
  check::Attempt attempt = attempt_for(search);
  attempt.deadline = search.input == Input::concrete ? ends_.of_search : deadline;
  Found found = search.input == Input::concrete ? concretely(search, attempt)
                                                : Found{{symbolically(search, attempt)}};
  found.is_over_memory = settings_.budget.memory != nullptr && settings_.budget.memory->is_passed();
  found.is_final = found.trouble.empty() && !found.is_over_memory && !is_over(attempt.deadline) &&
                   found.goals.size() == search.goals.size();
  return found;
}

Found Hunter::concretely(const Search& search, check::Attempt attempt) {
  std::unique_lock lock(mutex_);
  if (idle_.empty())
    idle_.push_back(std::make_unique<jvm::Fuzzer>(project_.place().home, settings_.trust));
  std::unique_ptr<jvm::Fuzzer> fuzzer = std::move(idle_.back());
  idle_.pop_back();
  lock.unlock();
  attempt.java = &java_;
  Found found = run_concretely(
      {groups_[search.group], drivers_[search.group], collection_, settings_.shown, *fuzzer},
      search, attempt);
  lock.lock();
  idle_.push_back(std::move(fuzzer));
  return found;
}

Reached Hunter::symbolically(const Search& search, check::Attempt attempt) {
  Reached reached{search.goals.at(0)};
  Goal& goal = reached.goal;
  attempt.how.budget.bookmark = &goal.bookmark;
  if (search.input == Input::symbolic) {
    const programs::Entry entry{goal.wish.owner, goal.wish.method};
    lower::Demand demand{.instructions = goal.extent.instructions, .needed = goal.extent.needed};
    reached.attempted = check::attempt_method(
        [&](const lower::Demand& d) { return project_.target(entry, d); }, demand, attempt);
    goal.extent = {demand.instructions, std::move(demand.needed)};
    for (report::Defect& d : std::exchange(reached.attempted.defects, {}))
      reached.failures.push_back({std::move(d)});
    return reached;
  }
  const auto driver = drivers_[search.group].make(goal.wish);
  if (!driver) return {goal, {.obstacle = driver.error()}};
  if (settings_.trust != jvm::Trust::off) attempt.java = &java_;
  reached.attempted = check::attempt_driver(drivers_[search.group], driver.value(), attempt);
  for (report::Defect& d : std::exchange(reached.attempted.defects, {})) {
    programs::Oddity oddity = driver.value().oddity(driver.value().draws_in(d.scenario));
    // The solver gives 0 to any number that does not matter, so a 0 is evidence only for a divisor.
    oddity.has_nonpositive_setting &= d.kind == report::OutcomeKind::division_by_zero;
    reached.failures.push_back({std::move(d), oddity});
  }
  return reached;
}

bool Hunter::is_over(task::Deadline deadline) const {
  return (settings_.budget.cancel != nullptr && *settings_.budget.cancel) ||
         (deadline && task::Clock::now() >= *deadline);
}

}  // namespace heapsum::scan
