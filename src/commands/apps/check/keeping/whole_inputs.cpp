// SPDX-License-Identifier: Apache-2.0
#include "whole_inputs.hpp"
#include "method.hpp"

#include <algorithm>

namespace heapsum::check {

void confirm_on_whole_inputs(const task::Task& task, const Java& java, Beyond beyond,
                             task::Reporter& reporter, CheckedMethod& checked) {
  constexpr std::uint32_t kMostDepth = 4;
  constexpr Work kMostWork = 600'000;
  if (!task.unfolded || beyond.opinion_on || checked.is_replaced()) return;
  const auto has_replay = [&](const verdict::Unconfirmed& doubted) {
    return std::ranges::any_of(checked.table.confirmed(), [&](const verdict::Confirmed& real) {
      return real.defect.kind == doubted.defect.kind &&
             report::shown(real.defect.where) == report::shown(doubted.defect.where);
    });
  };
  beyond.takes_turns = false;
  task::Settings how = task.settings;
  how.invariant = task::Invariant::run;
  how.budget.bookmark = nullptr;
  how.budget.max_paths.reset();
  Work left = std::min(how.budget.max_work.value_or(kMostWork), kMostWork);
  for (std::uint32_t k = 2; k <= kMostDepth && left > 0; ++k) {
    if (std::ranges::all_of(checked.table.unconfirmed(), has_replay)) return;
    how.budget.work_share = left;
    how.limits.k = k;
    how.limits.unwind = k + 1;
    task::Task small = task::task_of(task.target, how).value();
    small.deadline = task.deadline;
    CheckedMethod found = check_method(small, java, beyond, reporter);
    left -= std::min(left, found.work);
    checked.is_late |= found.is_late;
    checked.table.inherit(std::move(found.table), verdict::Table::Inherited::new_defects);
  }
}

}  // namespace heapsum::check
