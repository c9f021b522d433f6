// SPDX-License-Identifier: Apache-2.0
// The order of testgen's attempts: each method in its share, and then higher bounds for the branches that no path takes.
#include <algorithm>

#include <heapsum/java/other_order.hpp>
#include <heapsum/task/scheduler.hpp>

#include "calls/call_tests.hpp"
#include "method.hpp"

namespace heapsum::testgen {

namespace {

constexpr task::Work kWorkOfDefects = 200'000;

/// A third of the time, at most half a minute, is for measuring, compiling and running the tests.
task::Deadline end_of_exploration(const Settings& settings, const CallTests* calls) {
  if (!settings.latest || (settings.running == Running::no && calls == nullptr))
    return settings.latest;
  constexpr int kPart = 3;
  constexpr std::chrono::seconds kMost{30};
  const task::Clock::duration left = *settings.latest - task::Clock::now();
  const auto whole = std::chrono::duration_cast<task::Clock::duration>(
      std::chrono::duration<double>(settings.how.budget.timeout_seconds));
  return *settings.latest - std::min<task::Clock::duration>(
                                whole / kPart, std::min<task::Clock::duration>(kMost, left));
}

bool takes_more(const TestAttempt& a, const TestAttempt& b) {
  return a.made.feasible != b.made.feasible &&
         std::ranges::includes(a.made.feasible, b.made.feasible);
}

class TestSchedule {
 public:
  TestSchedule(const programs::Targets& targets, const Settings& settings, const CallTests* calls)
      : targets_(targets),
        calls_(calls),
        settings_(settings),
        best_(targets.methods.size()),
        bookmarks_(best_.size()),
        reporter_(settings.on_progress, best_.size()) {}

  std::vector<MethodTests> all() && {
    task::Budget budget = settings_.how.budget;
    if (calls_ != nullptr) budget.spend(calls_->work);
    task::Scheduler scheduler(budget, end_of_exploration(settings_, calls_), settings_.how.jobs);
    task::TaskNumbers open = task::all_tasks(best_.size());
    scheduler.in_shares(open, [this](const task::Turn& turn) { return within_given(turn); });
    std::erase_if(open, [&](std::size_t at) {
      return is_done(at) ||
             !task::rung_above({settings_.how}, best_[at].foothold, {settings_.raised});
    });
    scheduler.round(open, [this](const task::Turn& turn) { return climb(turn); });
    std::vector<MethodTests> tests;
    tests.reserve(best_.size());
    for (TestAttempt& one : best_) tests.push_back(std::move(one.made));
    return tests;
  }

 private:
  [[nodiscard]] bool is_done(std::size_t at) const {
    return calls_ != nullptr && calls_->done.contains(entry_of(targets_.methods[at]));
  }

  /// Calls take all branches of the method, so its paths can only add defects.
  task::Usage for_defects(const task::Turn& turn) {
    task::Rung brief{turn.applied_to(settings_.how), turn.deadline};
    brief.how.budget.work_share = std::min(turn.work.value_or(kWorkOfDefects), kWorkOfDefects);
    task::Task task = brief.task_on(targets_.methods[turn.task]);
    task.effort = task::kBriefEffort;
    best_[turn.task] = tests_of(task, Cover::defects, reporter_);
    reporter_.ended();
    return {best_[turn.task].work};
  }

  TestAttempt attempt(std::size_t at, const task::Rung& rung) {
    return tests_of(rung.task_on(targets_.methods[at]), settings_.cover, reporter_);
  }

  task::Usage within_given(const task::Turn& turn) {
    if (is_done(turn.task)) return for_defects(turn);
    task::Rung given{turn.applied_to(settings_.how), turn.deadline};
    given.how.budget.bookmark = &bookmarks_[turn.task];
    TestAttempt now = attempt(turn.task, given);
    task::Usage used{now.work};
    if (now.stop == explore::Stop::timeout) used.lack = task::Lack::time;
    if (now.stop == explore::Stop::max_work) used.lack = task::Lack::work;
    TestAttempt& best = best_[turn.task];
    if (best.made.entry.empty()) reporter_.ended();
    // An interrupt can stop a further turn before it has caught up.
    if (!takes_more(best, now)) best = std::move(now);
    return used;
  }

  /// Small inputs make better tests, so the lowest rung that takes the most branches is kept.
  task::Usage climb(const task::Turn& turn) {
    TestAttempt& best = best_[turn.task];
    const auto keeping_best = [&](const task::Rung& rung) {
      TestAttempt now = attempt(turn.task, rung);
      // A leap is stopped by a limit that the user has not given, and may have missed defects.
      if (rung.most && now.foothold.is_stopped)
        now.foothold.is_decided = false;
      else if (takes_more(now, best) || now.made.reasons.empty())
        best = now;
      return now;
    };
    task::Ladder<TestAttempt> ladder(
        {turn.applied_to(settings_.how), turn.deadline},
        {.raised = settings_.raised,
         .lengths = programs::lengths_in(targets_.methods[turn.task], targets_.java.get())},
        keeping_best, &TestAttempt::foothold);
    ladder.climb(best);
    return {ladder.spent()};
  }

  const programs::Targets& targets_;
  const CallTests* calls_;
  const Settings& settings_;
  std::vector<TestAttempt> best_;
  std::vector<task::Bookmark> bookmarks_;
  task::Reporter reporter_;
};

}  // namespace

std::vector<MethodTests> tests_of(const programs::Targets& targets, const Settings& settings,
                                  const CallTests* calls) {
  if (std::ranges::none_of(targets.methods, java::has_open_order, &programs::Target::program))
    return TestSchedule(targets, settings, calls).all();
  programs::Targets as_on_jvm = targets;
  for (programs::Target& target : as_on_jvm.methods) java::keep_real_order(target.program);
  return TestSchedule(as_on_jvm, settings, calls).all();
}

}  // namespace heapsum::testgen
