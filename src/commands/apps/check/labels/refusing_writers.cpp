// SPDX-License-Identifier: Apache-2.0
#include <heapsum/apps/check/refusing_writers.hpp>

#include <algorithm>

#include <heapsum/callers/writers.hpp>

namespace heapsum::check {

namespace {

constexpr task::Work kWorkOfTriedWriter = 300'000;

/// The calls of a driver go on after the one that fails. That is the latest removal before which the others still run.
bool throws_in_place_of_removal(const drivers::Drivers& drivers, const drivers::Driver& driver,
                                const jvm::Draws& draws, const classfile::MethodPlace& writer,
                                const std::string& thrown, const Attempt& brief) {
  for (const std::size_t removal : callers::removals_in(driver.calls(draws))) {
    const auto writing = driver.writing(draws, removal, writer);
    if (!writing) return false;
    const Attempted ran = attempt_driver(drivers, *writing, brief);
    if (ran.complete > 0 || !ran.defects.empty())
      return std::ranges::any_of(ran.defects, [&](const report::Defect& d) {
        return d.cause && d.cause->thrown == thrown;
      });
  }
  return false;
}

}  // namespace

callers::Calls calls_of_failure(const drivers::Drivers& drivers, const drivers::Driver& driver,
                                const jvm::Draws& draws, const report::Defect& failure,
                                const Attempt& attempt) {
  callers::Calls calls = driver.calls(draws);
  if (!failure.cause || !failure.cause->is_by_throw || failure.cause->stack.empty()) return calls;
  const report::Cause& cause = *failure.cause;
  const auto writers = drivers.refusing_writers(calls, cause.stack.back().owner, cause.thrown);
  if (writers.empty()) return calls;
  Attempt brief{.how = attempt.how,
                .deadline = attempt.deadline,
                .patience = attempt.patience,
                .is_library = attempt.is_library,
                .is_wanted = [](const report::Defect&) { return false; }};
  brief.how.budget.bookmark = nullptr;
  brief.how.budget.max_work = brief.how.budget.work_share = kWorkOfTriedWriter;
  const auto writer = std::ranges::find_if(writers, [&](const classfile::MethodPlace& one) {
    return throws_in_place_of_removal(drivers, driver, draws, one, cause.thrown, brief);
  });
  if (writer != writers.end()) callers::add_refusal_of_writer(*writer, calls);
  return calls;
}

}  // namespace heapsum::check
