// SPDX-License-Identifier: Apache-2.0
#include "shared_attempts.hpp"

#include <utility>

namespace heapsum::check {

SharedAttempts::SharedAttempts(Attempts& here, Supply& targets, const Settings& settings,
                               cluster::Job* job)
    : here_(here),
      targets_(targets),
      settings_(settings),
      job_(job),
      calls_(job, settings.how.jobs, [this](const Request& request, task::Deadline deadline) {
        return answer(request, deadline);
      }) {}

SharedAttempts::Reply SharedAttempts::answer(const Request& request, task::Deadline deadline) {
  task::Settings how = settings_.how;
  how.limits = request.limits;
  how.budget.work_share = request.work_share;
  how.merge = request.merge;
  how.budget.max_paths = request.max_paths;
  Reply reply{.bookmark = request.bookmark};
  if (reply.bookmark) how.budget.bookmark = &*reply.bookmark;
  targets_.of(request.at).set_extent(request.extent);
  reply.checked =
      analyses_.attempt(request.at, {how, deadline, request.beyond.most}, request.beyond);
  if (job_ == nullptr) return reply;
  const CheckedMethod& m = reply.checked;
  const report::MethodCheck row = m.table.row();
  reply.note = targets_.note(request.at);
  reply.is_final = !m.is_late && !here_.is_over(deadline) &&
                   (!m.is_stopped() || m.is_out_of_work || request.beyond.most || m.is_paused ||
                    row.complete + row.cut + row.excluded == request.max_paths);
  if (job_->is_helper()) targets_.make_room(request.at);
  return reply;
}

CheckedMethod SharedAttempts::attempt(std::size_t at, const task::Settings& how,
                                      task::Deadline deadline, const Beyond& beyond) {
  task::Bookmark* bookmark = how.budget.bookmark;
  Reply reply =
      calls_({at, how.limits, how.budget.work_share, beyond, targets_.of(at).extent(), how.merge,
              how.budget.max_paths, bookmark != nullptr ? std::optional(*bookmark) : std::nullopt},
             deadline);
  // A checkpoint finds a reply by its request, so that must not depend on the clock.
  if (bookmark != nullptr && (job_ == nullptr || reply.is_final))
    *bookmark = *std::move(reply.bookmark);
  if (job_ == nullptr) return std::move(reply.checked);
  targets_.adopt(at, std::move(reply.note));
  // A checkpoint may come from a run with other limits.
  if (verdict::Table& table = reply.checked.table;
      table.search() && !table.options().mode.empty()) {
    report::Options& shown = table.options();
    const double seconds = how.budget.timeout_seconds;
    shown.timeout_seconds = seconds > 0 && deadline ? std::optional(seconds) : std::nullopt;
    shown.max_memory_bytes = how.budget.max_memory_bytes;
  }
  const std::vector<programs::Target>& outlines = targets_.outlines().methods;
  here_.announce(at, at < outlines.size() ? outlines[at] : programs::Target{},
                 defects_in(reply.checked.table.confirmed()));
  return std::move(reply.checked);
}

}  // namespace heapsum::check
