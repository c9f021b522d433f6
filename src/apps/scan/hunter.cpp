// SPDX-License-Identifier: Apache-2.0
#include "hunter.hpp"

#include <algorithm>
#include <utility>

namespace heapsum::scan {

Hunter::Hunter(const programs::Project& project, const Settings& settings,
               std::deque<Group>& groups, const Collection& collection, Ends ends)
    : project_(project),
      settings_(settings),
      groups_(groups),
      collection_(collection),
      ends_(ends),
      compiled_(groups.size()) {
  if (settings.trust == jvm::Trust::off) return;
  java_.emplace(project.place().home, project.place().class_path, settings.trust);
  java_->warm_up();
}

const Hunter::Compiled& Hunter::compiled(const Search& search) {
  const std::lock_guard lock(mutex_);
  Compiled& last = compiled_.at(search.group);
  if (last.batch != search.batch) {
    Group& group = groups_[search.group];
    std::vector<programs::DriverWish> wishes;
    for (const Driver& driver : search.batch) {
      const programs::Entry& entry = group.methods.at(driver.method).entry;
      wishes.push_back({entry.owner, entry.method, driver.calls, driver.is_repeated});
    }
    last = {search.batch};
    in_use_ = nullptr;
    auto made = programs::Drivers::make(*group.api, group.place, wishes, ends_.of_replays);
    if (made) {
      last.drivers = std::move(made).value();
      last.drivers->use_clauses(group.clauses);
    } else if (!is_over(ends_.of_search)) {
      last.trouble = made.error();
    }
  }
  if (java_ && last.drivers && std::exchange(in_use_, &last) != &last)
    java_->use(last.drivers->place().class_path);
  return last;
}

check::Attempt Hunter::attempt_for(const Search& search) const {
  check::Attempt attempt{.patience = ends_.of_replays};
  attempt.how.budget = settings_.budget;
  attempt.how.budget.max_work = search.work;
  attempt.how.limits = task::with_length({.k = 2}, search.length);
  attempt.is_library = [this](const std::string& name) { return !project_.has(name); };
  attempt.is_wanted = [this, &search](const report::Defect& d) {
    const auto at = search.batch.empty() ? std::nullopt : collection_.suspect(d);
    return at && !search.bugs.contains(*at);
  };
  return attempt;
}

Found Hunter::search(const Search& search, task::Deadline deadline) {
  const task::Clock::time_point begin = task::Clock::now();
  const Compiled* with = search.batch.empty() ? nullptr : &compiled(search);
  if (with != nullptr && !with->drivers) return {.trouble = with->trouble};
  check::Attempt attempt = attempt_for(search);
  if (deadline)
    attempt.deadline = std::min(ends_.of_search.value(), *deadline + (task::Clock::now() - begin));
  lower::Demand demand{.instructions = search.extent.instructions, .needed = search.extent.needed};
  Found found{.bookmark = search.bookmark};
  attempt.how.budget.bookmark = &found.bookmark;
  if (with == nullptr) {
    const programs::Entry& entry = groups_.at(search.group).methods.at(search.driver.method).entry;
    found.attempted = check::attempt_method(
        [&](const lower::Demand& d) { return project_.target(entry, d); }, demand, attempt);
  } else {
    const auto wish = static_cast<std::size_t>(std::ranges::find(search.batch, search.driver) -
                                               search.batch.begin());
    const std::string& obstacle = with->drivers->obstacle(wish);
    attempt.java = java_ ? &*java_ : nullptr;
    found.attempted = obstacle.empty() ? check::attempt_driver(*with->drivers, wish, attempt)
                                       : check::Attempted{.obstacle = obstacle};
  }
  found.extent = {demand.instructions, std::move(demand.needed)};
  found.is_over_memory = settings_.budget.memory != nullptr && settings_.budget.memory->is_passed();
  found.is_final = !found.is_over_memory && !is_over(attempt.deadline);
  return found;
}

bool Hunter::is_over(task::Deadline deadline) const {
  return (settings_.budget.cancel != nullptr && *settings_.budget.cancel) ||
         (deadline && task::Clock::now() >= *deadline);
}

}  // namespace heapsum::scan
