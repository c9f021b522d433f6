// SPDX-License-Identifier: Apache-2.0
#include "hunter.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include <heapsum/cage/temporary_folder.hpp>

#include "concrete.hpp"
#include "laws.hpp"
#include "walks.hpp"

namespace heapsum::scan {

Hunter::Hunter(const programs::Project& project, const Settings& settings,
               std::deque<Group>& groups, const Collection& collection, Ends ends)
    : project_(project),
      settings_(settings),
      groups_(groups),
      collection_(collection),
      ends_(ends),
      jvms_(settings.jvms ? settings.jvms
                          : std::make_shared<Jvms>(project.place().home, settings.trust)) {
  for (const Group& group : groups)
    drivers_.emplace_back(*group.api, group.place, group.clauses, folder_);
  if (settings.trust != jvm::Trust::off) java_.warm_up();
  if (std::ranges::all_of(groups, [](const Group& group) { return group.laws.empty(); })) return;
  const std::string& laws = laws_.emplace(cage::temporary_folder()).path();
  law_trouble_ = drivers::compile_laws(project.place().home, laws, ends.of_replays);
  std::error_code failed;
  std::filesystem::copy(laws, folder_, std::filesystem::copy_options::recursive, failed);
  if (failed) throw WriteFailure(folder_, failed.message());
}

check::Attempt Hunter::attempt_for(const Search& search) const {
  check::Attempt attempt{.patience = ends_.of_replays};
  attempt.how.budget = settings_.budget;
  attempt.how.budget.max_work = search.work;
  attempt.how.limits = task::with_length({.k = 2}, search.length);
  attempt.is_library = [this](const std::string& name) { return !project_.has(name); };
  attempt.rules = {callers::Rule::moves};
  if (settings_.is_careful)
    attempt.rules.insert({callers::Rule::iterators, callers::Rule::null});
  else
    attempt.rules.insert(callers::Rule::handles);
  attempt.is_wanted = [this, &search](const report::Defect& d) {
    const auto at = search.input == Input::symbolic ? std::nullopt : collection_.suspect(d);
    return at && !search.known.contains(*at);
  };
  return attempt;
}

check::Attempt Hunter::last_attempt() {
  return {.how = {.budget = settings_.budget},
          .deadline = ends_.of_search,
          .java = settings_.trust == jvm::Trust::off ? nullptr : &java_,
          .patience = ends_.of_replays,
          .is_library = [this](const std::string& name) { return !project_.has(name); }};
}

Found Hunter::search(const Search& search, task::Deadline deadline) {
  if (const std::lock_guard lock(mutex_); std::exchange(group_, search.group) != search.group)
    java_.use(drivers_.at(search.group).class_path());
  check::Attempt attempt = attempt_for(search);
  attempt.deadline = search.input == Input::concrete ? ends_.of_search : deadline;
  std::unique_ptr<jvm::Fuzzer> fuzzer = idle_fuzzer();
  Found found =
      fuzzer ? with_fuzzer(search, attempt, *fuzzer) : Found{{symbolically(search, attempt)}};
  if (const std::lock_guard lock(mutex_); fuzzer) idle_.push_back(std::move(fuzzer));
  found.is_over_memory = settings_.budget.of_run.lacks_memory();
  found.is_final = found.trouble.empty() && !found.is_over_memory &&
                   !settings_.budget.until(attempt.deadline).is_expired() &&
                   found.goals.size() == search.goals.size();
  return found;
}

/// Returns null if the program may not run. A JVM starts only with the first request.
std::unique_ptr<jvm::Fuzzer> Hunter::idle_fuzzer() {
  if (settings_.trust == jvm::Trust::off) return nullptr;
  const std::lock_guard lock(mutex_);
  if (idle_.empty()) return std::make_unique<jvm::Fuzzer>(project_.place().home, settings_.trust);
  std::unique_ptr<jvm::Fuzzer> fuzzer = std::move(idle_.back());
  idle_.pop_back();
  return fuzzer;
}

Found Hunter::with_fuzzer(const Search& search, check::Attempt attempt, jvm::Fuzzer& fuzzer) {
  const ConcreteContext context{groups_[search.group], drivers_[search.group], collection_,
                                settings_.shown, fuzzer};
  const bool is_of_laws = search.goals.at(0).wish.law.has_value();
  if (is_of_laws && !law_trouble_.empty()) return {.law_trouble = law_trouble_};
  fuzzer.reset(context.group.place.class_path + (laws_ ? ":" + laws_->path() : ""));
  // The laws choose their own calls, some of which test a refusal.
  if (is_of_laws) attempt.rules.clear();
  if (search.input != Input::symbolic) attempt.java = &java_;
  if (search.walks) return run_walks(context, search, attempt);
  Found found;
  if (is_of_laws)
    found = search_laws(context, search, attempt);
  else if (search.input == Input::concrete)
    found = run_concretely(context, search, attempt);
  else
    found.goals.push_back(symbolically(search, attempt));
  // `check` does not order its bugs, and a symbolic scan runs only counterexamples.
  if (!settings_.methods.empty() || settings_.passes == Passes::symbolic) return found;
  for (Reached& reached : found.goals)
    for (Failed& failed : reached.failures)
      if (failed.defect.is_on_jvm && !failed.draws.empty() &&
          (is_of_laws || collection_.is_bug(failed)))
        failed.needs_particular_values =
            needs_particular_values(context, reached.goal.wish, failed, attempt.patience) &&
            !attempt.patience.is_expired();
  return found;
}

Reached Hunter::symbolically(const Search& search, check::Attempt attempt) {
  Reached reached{search.goals.at(0)};
  Goal& goal = reached.goal;
  attempt.how.budget.bookmark = &goal.bookmark;
  if (search.input == Input::symbolic) {
    const programs::Entry entry{goal.wish.owner, goal.wish.method};
    reached.attempted = check::attempt_method(
        [&](const lower::Demand& d) { return project_.target(entry, d); }, goal.extent, attempt);
    for (report::Defect& d : std::exchange(reached.attempted.defects, {}))
      reached.failures.push_back({std::move(d)});
    return reached;
  }
  const auto driver = drivers_[search.group].make(goal.wish);
  if (!driver) return {goal, {.obstacle = driver.error()}};

  reached.attempted = check::attempt_driver(drivers_[search.group], driver.value(), attempt);
  for (report::Defect& d : std::exchange(reached.attempted.defects, {})) {
    const jvm::Draws draws = driver.value().draws_in(d.scenario);
    drivers::InputTraits traits = driver.value().traits(draws);
    // The solver gives 0 to any number that does not matter, so a 0 is evidence only for a divisor.
    traits.has_nonpositive_setting &= d.kind == report::OutcomeKind::division_by_zero;
    reached.failures.push_back({std::move(d), traits, draws});
  }
  return reached;
}

}  // namespace heapsum::scan
