// SPDX-License-Identifier: Apache-2.0
#include "schedule.hpp"

#include <algorithm>
#include <iterator>
#include <new>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "bounds/raising.hpp"

namespace heapsum::check {

namespace {

using report::Verdict;
using task::Clock;
using task::Deadline;

constexpr std::chrono::milliseconds kForReplays{1500};  // beyond --timeout
// Of a call in Java. To fill its stack takes one.
constexpr Clock::duration kShortest = std::chrono::seconds(2), kLongest = std::chrono::seconds(10);
// For higher bounds that nobody asked for: of a method, and of all.
constexpr Work kBrief = 1'000'000, kBriefInAll = 5'000'000;
constexpr Clock::duration kNotBrief = std::chrono::seconds(15);  // the count has gone wrong by then
constexpr std::uint32_t kBriefRounds =
    128;  // questions about longer paths cost much more than is counted
constexpr int kPartForLowBounds = 10;  // of the time of a method
constexpr int kPartOfTime = 10;        // that a call may take of --timeout

class Checker {
 public:
  Checker(const programs::Targets& targets, const Settings& settings, jvm::Machine* java)
      : targets_(targets.methods),
        settings_(settings),
        end_(task::deadline_of(settings.how.budget.timeout_seconds, Clock::now() - targets.took)),
        reporter_(settings.on_progress, targets_.size()),
        java_(java) {
    if (java_ != nullptr) java_->use(targets.java->place().class_path);
  }

  std::vector<CheckedMethod> all() {
    std::vector<CheckedMethod> checked(targets_.size());
    patience_.latest = end_ ? *end_ + kForReplays : Clock::time_point::max();
    patience_.cancel = settings_.how.budget.cancel;
    if (end_) at_most_ = std::clamp((*end_ - Clock::now()) / kPartOfTime, kShortest, kLongest);
    std::vector<Clock::duration> took(targets_.size());
    task::each_in_its_share(targets_.size(), settings_.how.jobs, end_,
                            [&](std::size_t i, Deadline deadline) {
                              const Clock::time_point begin = Clock::now();
                              checked[i] = one(i, deadline);
                              took[i] = Clock::now() - begin;
                              reporter_.ended();
                            });
    give_more_time(checked, took);
    raise_bounds(checked);
    return checked;
  }

 private:
  CheckedMethod one(std::size_t at, Deadline deadline) {
    if (deadline && (targets_[at].java || is_patient())) return with_reserve(at, *deadline);
    return within(at, settings_.how, deadline, {settings_.accepted, settings_.rounds});
  }

  /// A method that ran out of its share begins again, where the others have left it twice as much.
  void give_more_time(std::vector<CheckedMethod>& checked,
                      const std::vector<Clock::duration>& took) {
    std::vector<std::size_t> late;
    for (std::size_t i = 0; end_ && i < checked.size(); ++i)
      if (checked[i].is_late && checked[i].method.verdict == Verdict::inconclusive)
        late.push_back(i);
    task::each_in_its_share(late.size(), settings_.how.jobs, end_,
                            [&](std::size_t i, Deadline deadline) {
                              if (!is_over(*deadline - 2 * took[late[i]]))
                                checked[late[i]] = one(late[i], deadline);
                            });
  }

  [[nodiscard]] bool is_patient() const {
    return settings_.raised.any() && !settings_.is_raising_brief;
  }

  /// Higher bounds may decide it.
  [[nodiscard]] bool is_open(const CheckedMethod& m) const {
    if (m.is_stopped || !m.left_out_by.any() || m.method.verdict == Verdict::violation)
      return false;
    return is_patient() || (m.method.verdict == Verdict::inconclusive && m.unconfirmed.empty());
  }

  /// In the time that all methods have left, so that none is the worse for it.
  void raise_bounds(std::vector<CheckedMethod>& checked) {
    std::vector<std::size_t> open;
    for (std::size_t i = 0; i < checked.size(); ++i)
      if (is_open(checked[i]) && (is_patient() || targets_[i].java)) open.push_back(i);
    if (open.empty()) return;
    std::optional<Work> most;
    if (!is_patient()) most = std::min(kBrief, kBriefInAll / open.size());
    task::each_in_its_share(
        open.size(), settings_.how.jobs, end_, [&](std::size_t i, Deadline deadline) {
          if (most)
            deadline =
                std::min(deadline.value_or(Clock::time_point::max()), Clock::now() + kNotBrief);
          CheckedMethod far = with_higher_bounds(open[i], checked[open[i]], deadline, most);
          if (is_patient() || far.method.verdict != Verdict::inconclusive)
            checked[open[i]] = std::move(far);
        });
  }

  CheckedMethod with_higher_bounds(std::size_t at, CheckedMethod best, Deadline deadline,
                                   std::optional<Work> left) {
    task::Settings how = settings_.how;
    // A round costs more than the one before it.
    while (is_open(best) && !is_over(deadline) && (!left || best.work < *left) &&
           raise(settings_.raised, best.left_out_by, best.method.options, how.limits)) {
      if (left && how.limits.unwind > kBriefRounds) break;
      CheckedMethod round =
          within(at, how, deadline, {settings_.accepted, settings_.rounds, best.shown, left});
      if (left) *left -= std::min(*left, round.work);
      best = after(std::move(best), std::move(round));
    }
    return best;
  }

  /// An exploration that is stopped may not have come to what small inputs show. The last part of the time is for these.
  CheckedMethod with_reserve(std::size_t at, Clock::time_point deadline) {
    const Clock::time_point sooner = deadline - (deadline - Clock::now()) / kPartForLowBounds;
    task::Settings low = settings_.how;
    const bool has_lower = make_low(low.limits) && !low.budget.max_paths;
    CheckedMethod all = within(at, settings_.how, has_lower ? sooner : deadline,
                               {settings_.accepted, settings_.rounds});
    if (all.is_stopped && has_lower && !is_over(deadline))
      add_defects(all, within(at, low, deadline, {.is_last_resort = true}));
    return all;
  }

  static void add_defects(CheckedMethod& to, CheckedMethod found) {
    if (found.defects.empty() && found.unconfirmed.empty()) return;
    if (to.method.verdict != Verdict::violation) to.method.verdict = found.method.verdict;
    std::ranges::move(found.properties, std::back_inserter(to.properties));
    std::ranges::move(found.defects, std::back_inserter(to.defects));
    std::ranges::move(found.unconfirmed, std::back_inserter(to.unconfirmed));
  }

  /// A round that was stopped looked at less than the one before it; what it found is still found.
  static CheckedMethod after(CheckedMethod before, CheckedMethod round) {
    if (!round.is_stopped) return round;
    before.is_stopped = true;
    before.method.reasons.push_back(stop_of(round.method));
    add_defects(before, std::move(round));
    return before;
  }

  /// Why there is no more to tell of higher bounds.
  static std::string stop_of(const report::MethodCheck& stopped) {
    const report::Options& o = stopped.options;
    std::vector<std::string> bounds;
    if (o.k) bounds.push_back(fmt::format("k {}", *o.k));
    if (o.unwind) bounds.push_back(fmt::format("unwind {}", *o.unwind));
    if (o.max_array_length) bounds.push_back(fmt::format("arrays to {}", *o.max_array_length));
    return fmt::format("with {}: {}", fmt::join(bounds, ", "), stopped.reasons.front());
  }

  bool is_over(Deadline deadline) const {
    const std::atomic<bool>* cancel = settings_.how.budget.cancel;
    return (deadline && Clock::now() >= *deadline) || (cancel != nullptr && *cancel);
  }

  CheckedMethod within(std::size_t at, const task::Settings& how, Deadline deadline,
                       const Beyond& beyond) {
    task::Task task = task::task_of(targets_[at], how).value();
    task.deadline = deadline;
    if (beyond.most) task.effort = kBriefEffort;
    task.bounds.forces_closed_rounds &= !beyond.is_last_resort;
    try {
      return check_method(
          task, {java_, patience_, std::chrono::ceil<std::chrono::milliseconds>(at_most_)}, beyond,
          reporter_);
    } catch (const std::bad_alloc&) {  // before or after the exploration, which ends by itself
      CheckedMethod nothing;
      nothing.method = without_memory(task);
      return nothing;
    }
  }

  static report::MethodCheck without_memory(const task::Task& task) {
    report::MethodCheck m;
    m.entry = syntax::entry_name(task.program());
    m.verdict = Verdict::inconclusive;
    m.reasons = {"memory ran out, and nothing is known of the method"};
    m.options = task::shown_options(task);
    return m;
  }

  const std::vector<programs::Target>& targets_;
  const Settings& settings_;
  const Deadline end_;
  task::Reporter reporter_;
  jvm::Machine* java_;
  cage::Patience patience_{};
  Clock::duration at_most_ = kLongest;  // a call in Java
};

}  // namespace

std::vector<CheckedMethod> check_all(const programs::Targets& targets, const Settings& settings,
                                     jvm::Machine* java) {
  return Checker(targets, settings, java).all();
}

}  // namespace heapsum::check
