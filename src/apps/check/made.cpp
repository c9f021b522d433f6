// SPDX-License-Identifier: Apache-2.0
#include "made.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <map>
#include <new>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include <heapsum/programs/drivers.hpp>
#include <heapsum/report/describe.hpp>

#include "java/origins.hpp"
#include "method.hpp"

namespace heapsum::check {

namespace {

using report::Defect;
using task::Clock;

constexpr Work kAtMost = 5'000'000;  // for the calls that may lead into a method
constexpr std::chrono::seconds kForReplay{10}, kForLateReplays{2};  // a call; beyond --timeout

bool is_same(const report::PlaceInSource& a, const report::PlaceInSource& b) {
  return a.file == b.file && a.line == b.line && a.text == b.text;
}

/// Where the class is the library's, the calls are what led into it.
bool is_same(const Defect& a, const Defect& by_calls) {
  return a.kind == by_calls.kind && a.exception == by_calls.exception &&
         (is_same(a.where, by_calls.where) ||
          (by_calls.thrown_at && is_same(a.where, *by_calls.thrown_at)));
}

/// Returns the value as Java writes it; nothing if the input does not name it.
std::optional<std::string> value_of(const report::JavaInput& input, const std::string& path) {
  for (const auto& [name, value] : input.assignments)
    if (name == path) return value;
  return {};
}

class Makers {
 public:
  Makers(const programs::Targets& targets, const Settings& settings, task::Clock::time_point begin,
         report::CheckFindings& findings)
      : targets_(targets),
        settings_(settings),
        findings_(findings),
        end_(task::deadline_of(settings.how.budget.timeout_seconds, begin)) {}

  void tell(jvm::Machine* java) {
    std::map<std::string, std::vector<const programs::Target*>> by_class;
    for (const programs::Target& t : targets_.methods)
      if (t.java && !defects_of(t).empty()) by_class[t.java->entry_owner].push_back(&t);
    for (const auto& [owner, methods] : by_class) tell(owner, methods, java);
  }

 private:
  std::vector<Defect*> defects_of(const programs::Target& t) {
    std::vector<Defect*> all;
    const std::string entry = report::DescribedPlaces(t.program, t.java).entry();
    const bool has_object = !t.java->entry_is_static || t.java->entry_method == "<init>";
    for (Defect& d : findings_.defects)
      if (d.entry == entry && has_object) all.push_back(&d);
    return all;
  }

  void tell(const std::string& owner, const std::vector<const programs::Target*>& methods,
            jvm::Machine* java) {
    std::vector<std::string> names;
    for (const programs::Target* t : methods)
      names.push_back(t->java->entry_method + t->java->entry_descriptor);
    auto made = programs::Drivers::make(*targets_.java, owner, names, *settings_.calls);
    if (!made) {
      for (const programs::Target* t : methods)
        for (Defect* d : defects_of(*t)) d->not_made = made.error();
      return;
    }
    programs::Drivers& drivers = *made.value();
    if (java != nullptr) java->use(drivers.place().class_path);
    for (std::size_t i = 0; i < methods.size(); ++i)
      tell(drivers, i, java, defects_of(*methods[i]));
  }

  /// The fewest calls first.
  void tell(programs::Drivers& drivers, std::size_t method, jvm::Machine* java,
            const std::vector<Defect*>& wanted) {
    left_ = settings_.how.budget;
    left_.max_work = std::min(left_.max_work.value_or(kAtMost), kAtMost);
    const auto is_made = [](const Defect* d) { return !d->made_by.empty(); };
    bool is_whole = true;
    for (std::size_t n = 0; n <= *settings_.calls && !std::ranges::all_of(wanted, is_made); ++n)
      is_whole &= has_budget() && tell(drivers, method, n, java, wanted);
    for (Defect* d : wanted)
      if (!is_made(d))
        d->not_made = fmt::format(
            "not reached by a constructor followed by up to {} calls{}", *settings_.calls,
            is_whole ? "" : ", as far as the limits on work and time allowed");
  }

  [[nodiscard]] bool has_budget() const {
    return left_.work() != 0 && (!end_ || Clock::now() < *end_);
  }

  /// False: not all such calls were looked at.
  bool tell(programs::Drivers& drivers, std::size_t method, std::size_t calls, jvm::Machine* java,
            const std::vector<Defect*>& wanted) {
    const auto target = drivers.target(method, calls, end_);
    if (!target) return false;
    const CheckedMethod found = driven(target.value(), java);
    left_.spend(found.work);
    for (Defect* d : wanted)
      for (const Defect& by_calls : found.defects)
        if (d->made_by.empty() && by_calls.input && by_calls.input->java && is_same(*d, by_calls))
          d->made_by = calls_of(drivers, method, calls, *by_calls.input->java);
    return !found.is_stopped;
  }

  /// With what earlier calls left in static fields, where that is not 0.
  static std::vector<std::string> calls_of(const programs::Drivers& drivers, std::size_t method,
                                           std::size_t calls, const report::JavaInput& input) {
    std::vector<std::string> all;
    for (const report::FieldPicture& field : input.picture.statics)
      if (const auto value = value_of(input, field.name))
        all.push_back(fmt::format("{} = {}", field.name, *value));
    std::ranges::move(drivers.calls(method, calls,
                                    [&](const std::string& parameter) {
                                      return value_of(input, parameter).value_or("0");
                                    }),
                      std::back_inserter(all));
    return all;
  }

  CheckedMethod driven(const programs::Target& target, jvm::Machine* java) {
    task::Settings how;
    how.limits.k = 2;
    how.budget = left_;
    task::Task task = task::task_of(target, how).value();
    task.deadline = end_;
    task::Reporter reporter(settings_.on_progress, 1);
    const cage::Patience patience{end_ ? *end_ + kForLateReplays : Clock::time_point::max(),
                                  how.budget.cancel};
    try {
      return check_method(task, {java, patience, kForReplay, libraries_}, {}, reporter);
    } catch (const std::bad_alloc&) {
      CheckedMethod nothing;
      nothing.is_stopped = true;
      return nothing;
    }
  }

  const programs::Targets& targets_;
  const Settings& settings_;
  report::CheckFindings& findings_;
  const task::Deadline end_;
  const std::set<std::string> libraries_ = library_classes(targets_);
  task::Budget left_{};  // for the method at hand
};

}  // namespace

void tell_what_makes(const programs::Targets& targets, const Settings& settings,
                     task::Clock::time_point begin, jvm::Machine* java,
                     report::CheckFindings& findings) {
  if (settings.calls && targets.java) Makers(targets, settings, begin, findings).tell(java);
}

}  // namespace heapsum::check
