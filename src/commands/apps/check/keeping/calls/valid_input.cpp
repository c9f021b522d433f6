// SPDX-License-Identifier: Apache-2.0
#include "valid_input.hpp"

#include <algorithm>

#include <heapsum/apps/check/attempt.hpp>
#include <heapsum/cage/temporary_folder.hpp>
#include <heapsum/java/resolve.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/naming/named_places.hpp>

namespace heapsum::check {

bool builds_valid_input(const programs::Project& project, const programs::Target& target,
                        const task::Budget& budget, task::Deadline end) {
  constexpr task::Work kWork = 300'000;
  const lower::JavaNames& names = java_of(target).value();
  const report::NamedPlaces places(target.program, java_of(target));
  std::vector kept = java::assumed_invariants(*places.java());
  if (names.entry_is_static || std::ranges::any_of(kept, &java::KeptInvariant::is_static))
    return false;
  // Any other operand may be null.
  std::erase_if(kept, [](const java::KeptInvariant& one) {
    return one.operands.at(0) != 0 && one.operands.at(0) != java::KeptInvariant::kOuter;
  });
  callers::Api api(project.class_path(), {}, callers::Access::package);
  const cage::Scratch folder = cage::temporary_folder();
  const drivers::Drivers drivers(api, project.place(), {}, folder.path());
  const auto driver = drivers.make({.owner = names.entry_owner,
                                    .method = names.entry_method + names.entry_descriptor,
                                    .kept = std::move(kept)});
  if (!driver) return false;
  Attempt attempt{.how = {.budget = budget},
                  .deadline = end,
                  .is_wanted = [](const report::Defect&) { return false; }};
  attempt.how.budget.bookmark = nullptr;
  attempt.how.budget.max_paths.reset();
  attempt.how.budget.max_work = attempt.how.budget.work_share = kWork;
  const Attempted ran = attempt_driver(drivers, driver.value(), attempt);
  // A failure counts only if it is the method's own, since the invariant may fail too.
  const auto is_in_method = [&](const report::Defect& d) {
    return d.cause && !d.cause->stack.empty() &&
           lower::may_be_lowered_as(names.entry_method, d.cause->stack.back().method);
  };
  return ran.defects.empty() ? ran.complete > 0 : std::ranges::any_of(ran.defects, is_in_method);
}

}  // namespace heapsum::check
