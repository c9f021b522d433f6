// SPDX-License-Identifier: Apache-2.0
#include "schedule.hpp"

#include <algorithm>
#include <iterator>
#include <new>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/report/describe.hpp>

#include "bounds/raising.hpp"
#include "java/origins.hpp"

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
constexpr std::uint32_t kBriefRounds =
    128;  // questions about longer paths cost much more than is counted
constexpr int kPartForLowBounds = 10;  // of the time and the work of a method
constexpr int kPartOfTime = 10;        // that a call may take of --timeout

class Checker {
 public:
  Checker(const programs::Targets& targets, const Settings& settings, jvm::Machine* java)
      : targets_(targets.methods),
        settings_(settings),
        end_(task::deadline_of(settings.how.budget.timeout_seconds, Clock::now() - targets.took)),
        reporter_(settings.on_progress, targets_.size()),
        java_(java),
        libraries_(library_classes(targets)) {
    if (java_ != nullptr) java_->use(targets.java->place().class_path);
  }

  std::vector<CheckedMethod> all() {
    std::vector<CheckedMethod> checked(targets_.size());
    patience_.latest = end_ ? *end_ + kForReplays : Clock::time_point::max();
    patience_.cancel = settings_.how.budget.cancel;
    if (end_) at_most_ = std::clamp((*end_ - Clock::now()) / kPartOfTime, kShortest, kLongest);
    std::vector<Clock::duration> took(targets_.size());
    const task::Settings how = share_for(targets_.size(), checked);
    task::each_in_its_share(targets_.size(), settings_.how.jobs, end_,
                            [&](std::size_t i, Deadline deadline) {
                              const Clock::time_point begin = Clock::now();
                              checked[i] = one(i, how, deadline);
                              took[i] = Clock::now() - begin;
                              reporter_.ended();
                            });
    give_more_time(checked, how, took);
    give_more_work(checked, how);
    raise_bounds(checked);
    return checked;
  }

 private:
  /// The settings for one of so many methods, with an equal share of the work that is left. A share does not depend on
  /// the order in which methods end, so it is the same for every number of threads.
  [[nodiscard]] task::Settings share_for(std::size_t methods,
                                         const std::vector<CheckedMethod>& so_far) const {
    task::Settings how = settings_.how;
    for (const CheckedMethod& m : so_far) how.budget.spend(m.work);
    how.budget.divide_work(methods);
    return how;
  }

  CheckedMethod one(std::size_t at, const task::Settings& how, Deadline deadline) {
    if ((deadline || how.budget.work()) && (targets_[at].java || is_patient()))
      return with_reserve(at, how, deadline);
    return within(at, how, deadline, {settings_.accepted, settings_.rounds});
  }

  /// A method that ran out of its share begins again, where the others have left it twice as much.
  void give_more_time(std::vector<CheckedMethod>& checked, const task::Settings& how,
                      const std::vector<Clock::duration>& took) {
    std::vector<std::size_t> late;
    for (std::size_t i = 0; end_ && i < checked.size(); ++i)
      if (checked[i].is_late && checked[i].method.verdict == Verdict::inconclusive)
        late.push_back(i);
    task::each_in_its_share(late.size(), settings_.how.jobs, end_,
                            [&](std::size_t i, Deadline deadline) {
                              if (!is_over(*deadline - 2 * took[late[i]]))
                                checked[late[i]] = one(late[i], how, deadline);
                            });
  }

  /// The same for a method that ran out of its share of the work.
  void give_more_work(std::vector<CheckedMethod>& checked, const task::Settings& first) {
    std::vector<std::size_t> stopped;
    for (std::size_t i = 0; i < checked.size(); ++i)
      if (checked[i].is_out_of_work && checked[i].method.verdict == Verdict::inconclusive)
        stopped.push_back(i);
    const task::Settings how = share_for(stopped.size(), checked);
    if (how.budget.work().value_or(0) <= 2 * first.budget.work().value_or(0)) return;
    task::each_in_its_share(stopped.size(), how.jobs, end_, [&](std::size_t i, Deadline deadline) {
      if (is_over(deadline)) return;
      CheckedMethod again = one(stopped[i], how, deadline);
      again.work += checked[stopped[i]].work;
      checked[stopped[i]] = std::move(again);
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

  /// With the time and the work that all methods have left, so that none is the worse for it.
  void raise_bounds(std::vector<CheckedMethod>& checked) {
    std::vector<std::size_t> open;
    for (std::size_t i = 0; i < checked.size(); ++i)
      if (is_open(checked[i]) && (is_patient() || targets_[i].java)) open.push_back(i);
    if (open.empty()) return;
    std::optional<Work> most;
    if (!is_patient()) most = std::min(kBrief, kBriefInAll / open.size());
    const task::Settings how = share_for(open.size(), checked);
    task::each_in_its_share(
        open.size(), settings_.how.jobs, end_, [&](std::size_t i, Deadline deadline) {
          CheckedMethod far = with_higher_bounds(open[i], checked[open[i]], how, deadline, most);
          if (is_patient() || far.method.verdict != Verdict::inconclusive)
            checked[open[i]] = std::move(far);
        });
  }

  CheckedMethod with_higher_bounds(std::size_t at, CheckedMethod best, task::Settings how,
                                   Deadline deadline, std::optional<Work> left) {
    // A round costs more than the one before it.
    while (is_open(best) && !is_over(deadline) && (!left || best.work < *left) &&
           raise(settings_.raised, best.left_out_by, best.method.options, how.limits)) {
      if (left && how.limits.unwind > kBriefRounds) break;
      CheckedMethod round =
          within(at, how, deadline, {settings_.accepted, settings_.rounds, best.shown, left});
      if (left) *left -= std::min(*left, round.work);
      how.budget.spend(round.work);
      best = after(std::move(best), std::move(round));
    }
    return best;
  }

  /// An exploration that is stopped may not have come to what small inputs show. The last part of the time and of the work is for these.
  CheckedMethod with_reserve(std::size_t at, task::Settings how, Deadline deadline) {
    const Beyond beyond{settings_.accepted, settings_.rounds};
    task::Settings low = how;
    if (!make_low(low.limits) || low.budget.max_paths) return within(at, how, deadline, beyond);
    low.budget.divide_work(kPartForLowBounds);
    how.budget.spend(low.budget.work().value_or(0));
    Deadline sooner = deadline;
    if (sooner) *sooner -= (*sooner - Clock::now()) / kPartForLowBounds;
    CheckedMethod all = within(at, how, sooner, beyond);
    if (!all.is_stopped || is_over(deadline)) return all;
    CheckedMethod small = within(at, low, deadline, {.is_last_resort = true});
    all.work += small.work;
    add_defects(all, std::move(small));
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
    if (beyond.most) task.effort = task::kBriefEffort;
    task.bounds.forces_closed_rounds &= !beyond.is_last_resort;
    try {
      return check_method(
          task,
          {java_, patience_, std::chrono::ceil<std::chrono::milliseconds>(at_most_), libraries_},
          beyond, reporter_);
    } catch (const std::bad_alloc&) {  // before or after the exploration, which ends by itself
      CheckedMethod nothing;
      nothing.method = without_memory(task);
      return nothing;
    }
  }

  static report::MethodCheck without_memory(const task::Task& task) {
    report::MethodCheck m;
    m.entry = report::DescribedPlaces(task.program(), task.target.java).entry();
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
  const std::set<std::string> libraries_;
  cage::Patience patience_{};
  Clock::duration at_most_ = kLongest;  // a call in Java
};

}  // namespace

std::vector<CheckedMethod> check_all(const programs::Targets& targets, const Settings& settings,
                                     jvm::Machine* java) {
  return Checker(targets, settings, java).all();
}

}  // namespace heapsum::check
