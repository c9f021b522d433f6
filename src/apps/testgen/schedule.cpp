// SPDX-License-Identifier: Apache-2.0
// The order of testgen's attempts: each method in its share, and then higher bounds for the branches that no path takes.
#include <algorithm>
#include <map>
#include <mutex>

#include <heapsum/java/other_order.hpp>
#include <heapsum/task/scheduler.hpp>

#include "calls/call_tests.hpp"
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

using SharedTarget = std::shared_ptr<const programs::Target>;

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
      : list_(list),
        targets_(targets),
        calls_(calls),
        settings_(settings),
        best_(targets.methods.size()),
        bookmarks_(best_.size()),
        reporter_(settings.on_progress, best_.size()),
        demands_(best_.size(), {.budget = settings.how.budget.of_run,
                                .instructions = lower::kFirstInstructions}) {
    for (const programs::Target& target : targets.methods)
      widest_.push_back(as_on_jvm(SharedTarget(SharedTarget(), &target)));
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

  TestAttempt once(std::size_t at, const task::Rung& rung) {
    task::Task task = rung.task_on(*widest_[at]);
    if (is_done(at)) task.effort = task::kBriefEffort;
    TestAttempt made = tests_of(task, is_done(at) ? Cover::defects : settings_.cover, reporter_);
    made.target = widest_[at];
    return made;
  }

  /// Explores again as long as paths call deferred methods.
  TestAttempt attempt(std::size_t at, task::Rung rung) {
    TestAttempt best = once(at, rung);
    rung.how.budget.spend(best.work);
    while (widen(at, rung, best)) {
      TestAttempt now = once(at, rung);
      rung.how.budget.spend(now.work);
      now.work += best.work;
      if (now.stop != explore::Stop::finished && takes_more(best, now)) {
        best.made.reasons = std::move(now.made.reasons);
        best.made.stop = now.stop;
        now.made = std::move(best.made);
        now.target = best.target;
      }
      best = std::move(now);
    }
    return best;
  }

  /// Lowers the deferred methods that the attempt has called. If the time runs out, the attempt counts as stopped.
  bool widen(std::size_t at, const task::Rung& rung, TestAttempt& last) {
    lower::Demand demand = demands_[at];
    demand.budget.deadline = rung.deadline;
    const bool has_room =
        last.stop == explore::Stop::finished || last.stop == explore::Stop::max_steps;
    if (!has_room || !demand.widen(widest_[at]->deferred, last.deferred)) return false;
    const auto wider = list_.target(at, demand);
    if (demand.budget.is_late()) {
      last.stop = last.made.stop = explore::Stop::timeout;
      last.made.reasons = {"--timeout left no time to lower the code that it calls"};
    }
    bookmarks_[at] = {};
    if (!wider || last.stop == explore::Stop::timeout) return false;
    demands_[at] = std::move(demand);
    widest_[at] = as_on_jvm(wider.value());
    return true;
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

  const programs::TargetList& list_;
  const programs::Targets& targets_;
  const CallTests* calls_;
  const Settings& settings_;
  std::vector<TestAttempt> best_;
  std::vector<task::Bookmark> bookmarks_;
  task::Reporter reporter_;
  std::vector<lower::Demand> demands_;
  std::vector<SharedTarget> widest_{};
  std::mutex passing_on_{};  // for the next two
  std::map<std::size_t, TestsSoFar> so_far_{};
  std::size_t passed_on_ = 0;
};

}  // namespace

std::vector<MethodTests> tests_on_demand(const programs::TargetList& list,
                                         programs::Targets& targets, const Settings& settings,
                                         const CallTests* calls) {
  std::vector<MethodTests> tests;
  for (TestAttempt& one : TestSchedule(list, targets, settings, calls).all()) {
    programs::Target& first = targets.methods[tests.size()];
    if (one.target && one.target.get() != &first) first = *one.target;
    one.target.reset();
    tests.push_back(std::move(one.made));
  }
  return tests;
}

}  // namespace heapsum::testgen
