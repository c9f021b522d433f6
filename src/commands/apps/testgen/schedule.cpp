// SPDX-License-Identifier: Apache-2.0
// The order of testgen's attempts: each method in its share, and then higher bounds for the branches that no path takes.
#include <algorithm>
#include <map>
#include <mutex>

#include <heapsum/attempts/lowering_account.hpp>
#include <heapsum/java/other_order.hpp>
#include <heapsum/task/scheduler.hpp>

#include "calls/call_tests.hpp"
#include "faults.hpp"
#include "method.hpp"
#include "writing.hpp"

namespace heapsum::testgen {

namespace {

constexpr task::Work kWorkOfDefects = 200'000;

/// A third of the time, at most half a minute, is for measuring, compiling and running the tests.
task::Deadline end_of_exploration(const Settings& settings) {
  if (!settings.latest || settings.running == Running::no) return settings.latest;
  constexpr int kPart = 3;
  constexpr std::chrono::seconds kMost{30};
  const task::Clock::duration left = *settings.latest - task::Clock::now();
  const auto whole = std::chrono::duration_cast<task::Clock::duration>(
      std::chrono::duration<double>(settings.how.budget.timeout_seconds));
  return *settings.latest - std::min<task::Clock::duration>(
                                whole / kPart, std::min<task::Clock::duration>(kMost, left));
}

bool takes_more(const TestAttempt& a, const TestAttempt& b) {
  if (a.target != b.target) return a.made.feasible.size() > b.made.feasible.size();
  return a.made.feasible != b.made.feasible &&
         std::ranges::includes(a.made.feasible, b.made.feasible);
}

/// A search of more code that was stopped keeps the tests of the one before it, if they take more branches.
TestAttempt instead_of(TestAttempt earlier, TestAttempt later) {
  later.work += earlier.work;
  if (later.stop == explore::Stop::finished || !takes_more(earlier, later)) return later;
  earlier.made.reasons = std::move(later.made.reasons);
  earlier.made.stop = later.stop;
  later.made = std::move(earlier.made);
  later.target = earlier.target;
  return later;
}

using SharedTarget = programs::TargetSupply::Shared;

SharedTarget as_on_jvm(SharedTarget target) {
  if (!java::has_open_order(target->program)) return target;
  auto copy = std::make_shared<programs::Target>(*target);
  java::keep_real_order(copy->program);
  return copy;
}

class TestSchedule {
 public:
  TestSchedule(const programs::TargetList& list, const programs::Targets& targets,
               const Settings& settings, const CallTests* calls)
      : targets_(targets),
        calls_(calls),
        settings_(settings),
        best_(targets.methods.size()),
        bookmarks_(best_.size()),
        reporter_(settings.on_progress, best_.size()) {
    for (const programs::Target& first : targets.methods) {
      const auto lowering = [&list, at = code_.size()](const lower::Demand& demand) {
        const auto made = list.target(at, demand);
        return made ? as_on_jvm(made.value()) : made;
      };
      code_.emplace_back(lowering, lower::Demand{settings.how.budget.of_run, {}}, lower::Growth{},
                         as_on_jvm(SharedTarget(SharedTarget(), &first)));
    }
  }

  std::vector<TestAttempt> all() && {
    task::Budget budget = settings_.how.budget;
    if (calls_ != nullptr) budget.spend(calls_->work);
    task::Scheduler scheduler(budget, end_of_exploration(settings_), settings_.how.jobs);
    task::TaskNumbers open = task::all_tasks(best_.size());
    scheduler.in_shares(open, [this](const task::Turn& turn) { return within_given(turn); });
    std::erase_if(open, [&](std::size_t at) {
      return is_done(at) ||
             !task::rung_above({settings_.how}, best_[at].foothold, {settings_.raised});
    });
    scheduler.round(open, [this](const task::Turn& turn) { return climb(turn); });
    return std::move(best_);
  }

 private:
  [[nodiscard]] bool is_done(std::size_t at) const {
    return calls_ != nullptr && calls_->done.contains(entry_of(targets_.methods[at]));
  }

  /// Hands the tests over whenever they have grown by an eighth, so that all this writing costs a few times the last.
  /// Beside tests by calls, a test of a path counts only after a JVM has measured it.
  void pass_on(std::size_t at) {
    constexpr std::size_t kPart = 8;
    if (!settings_.on_interim || calls_ != nullptr || best_[at].made.tests.empty()) return;
    const std::lock_guard lock(passing_on_);
    so_far_[at] = {best_[at].target, best_[at].made.tests};
    std::size_t count = 0;
    for (const auto& [n, method] : so_far_) count += method.tests.size();
    if (count <= passed_on_ + passed_on_ / kPart) return;
    passed_on_ = count;
    std::vector<TestsSoFar> all;
    all.reserve(so_far_.size());
    for (const auto& [n, method] : so_far_) all.push_back(method);
    pass_on_tests(targets_, all, settings_, {});
  }

  /// Calls take all branches of the method, so its paths can only add defects.
  task::Usage for_defects(const task::Turn& turn) {
    task::Rung brief{turn.applied_to(settings_.how), turn.deadline};
    brief.how.budget.work_share = std::min(turn.work.value_or(kWorkOfDefects), kWorkOfDefects);
    best_[turn.task] = attempt(turn.task, brief);
    reporter_.ended();
    return {best_[turn.task].work};
  }

  TestAttempt once(std::size_t at, const SharedTarget& target, const task::Rung& rung) {
    task::Task task = rung.task_on(*target);
    if (is_done(at)) task.effort = task::kBriefEffort;
    TestAttempt made = tests_of(task, is_done(at) ? Cover::defects : settings_.cover, reporter_);
    made.target = target;
    return made;
  }

  TestAttempt attempt(std::size_t at, task::Rung rung) {
    TestAttempt best;
    task::LoweringAccount lowering(rung.how.budget.work());
    const auto served = code_[at].serve(rung.deadline, [&](const SharedTarget& target) {
      if (best.target) bookmarks_[at] = {};
      TestAttempt now = once(at, target, rung);
      rung.how.budget.spend(now.work);
      best = best.target ? instead_of(std::move(best), std::move(now)) : std::move(now);
      const bool has_room =
          best.stop == explore::Stop::finished || best.stop == explore::Stop::max_steps;
      return has_room && lowering.affords_more_than(target->program) ? lower::Need{best.deferred}
                                                                     : lower::Need{};
    });
    if (served.is_late) {
      bookmarks_[at] = {};
      best.stop = best.made.stop = explore::Stop::timeout;
      best.made.reasons = {"--timeout left no time to lower the code that it calls"};
    }
    return best;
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
    pass_on(turn.task);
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
    pass_on(turn.task);
    return {ladder.spent()};
  }

  const programs::Targets& targets_;
  const CallTests* calls_;
  const Settings& settings_;
  std::vector<TestAttempt> best_;
  std::vector<task::Bookmark> bookmarks_;
  task::Reporter reporter_;
  std::vector<programs::TargetSupply> code_{};
  std::mutex passing_on_{};  // for the next two
  std::map<std::size_t, TestsSoFar> so_far_{};
  std::size_t passed_on_ = 0;
};

}  // namespace

std::vector<MethodTests> tests_on_demand(const programs::TargetList& list,
                                         programs::Targets& targets, const Settings& settings,
                                         const CallTests* calls) {
  std::vector<MethodTests> tests;
  std::optional<Faults> faults;
  if (list.project) faults.emplace(*list.project);
  for (TestAttempt& one : TestSchedule(list, targets, settings, calls).all()) {
    programs::Target& first = targets.methods[tests.size()];
    if (one.target && one.target.get() != &first) first = *one.target;
    one.target.reset();
    for (Test& test : one.made.tests)
      if (faults && test.is_defect()) test.fault = faults->of(first, test);
    tests.push_back(std::move(one.made));
  }
  return tests;
}

}  // namespace heapsum::testgen
