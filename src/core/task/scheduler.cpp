// SPDX-License-Identifier: Apache-2.0
#include <heapsum/task/scheduler.hpp>

#include <algorithm>
#include <map>
#include <numeric>

#include <heapsum/task/methods.hpp>

namespace heapsum::task {

namespace {

constexpr Clock::duration kFirstSlice = std::chrono::seconds(1);
constexpr Clock::duration kShortestTurn = std::chrono::milliseconds(50);
constexpr int kSliceGrowth = 4;

TaskNumbers lacking(const TaskNumbers& tasks, const std::vector<Usage>& used) {
  TaskNumbers rest;
  for (std::size_t i = 0; i < tasks.size(); ++i)
    if (used[i].lack != Lack::nothing) rest.push_back(tasks[i]);
  return rest;
}

struct PastTurn {
  Lack lack = Lack::nothing;
  Clock::duration time{};
  std::optional<Work> work{};

  [[nodiscard]] bool is_doubled_by(const Turn& turn) const {
    if (lack == Lack::work) return turn.work.value_or(0) / 2 > work.value_or(0);
    return turn.deadline && *turn.deadline - Clock::now() > 2 * time;
  }
};

}  // namespace

TaskNumbers all_tasks(std::size_t count) {
  TaskNumbers all(count);
  std::iota(all.begin(), all.end(), 0);
  return all;
}

std::vector<Usage> Scheduler::round(const TaskNumbers& tasks, const Run& run, Slice slice) {
  Budget share = budget_;
  share.divide_work(tasks.size());
  std::vector<Usage> used(tasks.size());
  each_in_its_share(tasks.size(), workers_, end_, [&](std::size_t i, Deadline deadline) {
    const Clock::time_point now = Clock::now();
    if (slice) deadline = now + *slice;
    if (end_) deadline = std::min(std::max(*deadline, now + kShortestTurn), *end_);
    used[i] = run({tasks[i], deadline, share.work()});
  });
  for (const Usage& one : used) budget_.spend(one.work);
  return used;
}

TaskNumbers Scheduler::in_slices(TaskNumbers tasks, const Run& run) {
  if (budget_.work()) return tasks;
  Clock::duration slice = kFirstSlice;
  if (end_) slice = std::clamp(*time_share(tasks.size()) / kSliceGrowth, kShortestTurn, slice);
  while (tasks.size() > workers_ && stop() == explore::Stop::finished) {
    tasks = lacking(tasks, round(tasks, run, slice));
    slice *= kSliceGrowth;
    if (end_ && slice * kSliceGrowth > *time_share(tasks.size())) break;
  }
  return tasks;
}

void Scheduler::in_shares(TaskNumbers tasks, const Run& run) {
  std::map<std::size_t, PastTurn> past;
  for (const std::size_t task : tasks) past[task] = {};
  const auto if_worthwhile = [&](const Turn& turn) {
    PastTurn& last = past.at(turn.task);
    const bool is_first = last.lack == Lack::nothing;
    if (!is_first && (stop() != explore::Stop::finished || !last.is_doubled_by(turn)))
      return Usage{};
    const Clock::time_point begin = Clock::now();
    const Usage used = run(turn);
    last = {used.lack, std::max(Clock::now() - begin, 2 * last.time), turn.work};
    return used;
  };
  while (!tasks.empty()) tasks = lacking(tasks, round(tasks, if_worthwhile));
}

Scheduler::Slice Scheduler::time_share(std::size_t tasks) const {
  if (!end_) return {};
  return (*end_ - Clock::now()) / static_cast<Clock::rep>(std::max(tasks, workers_)) *
         static_cast<Clock::rep>(workers_);
}

explore::Stop Scheduler::stop() const {
  if (budget_.of_run.is_cancelled()) return explore::Stop::interrupted;
  if (budget_.until(end_).is_late()) return explore::Stop::timeout;
  return budget_.work() == Work{0} ? explore::Stop::max_work : explore::Stop::finished;
}

}  // namespace heapsum::task
