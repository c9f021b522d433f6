// SPDX-License-Identifier: Apache-2.0
// The scheduler of check, scan, equiv and testgen. It divides one budget of time and work among many tasks, in turns.
//
// A share of the work is fixed before its round begins, so it is the same for every number of workers. The scheduler knows
// nothing of results: a task keeps its own, and the Bookmark from which its next turn goes on.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include <heapsum/task/task.hpp>

namespace heapsum::task {

/// The budget of one task in one round.
struct Turn {
  std::size_t task = 0;
  Deadline deadline{};
  std::optional<Work> work{};

  /// Returns the settings with this turn's share of the work.
  [[nodiscard]] Settings applied_to(Settings how) const {
    how.budget.work_share = work;
    return how;
  }
};

/// The resource of which a task needs more.
enum class Lack : std::uint8_t { nothing, time, work };

struct Usage {
  Work work = 0;
  Lack lack = Lack::nothing;
};

using TaskNumbers = std::vector<std::size_t>;
/// Returns 0 … count-1.
TaskNumbers all_tasks(std::size_t count);

class Scheduler {
 public:
  /// Runs a turn. Several threads call it at once, each for another task.
  using Run = std::function<Usage(const Turn&)>;
  using Slice = std::optional<Clock::duration>;

  Scheduler(const Budget& budget, Deadline end, std::size_t workers)
      : budget_(budget), end_(end), workers_(workers) {}

  /// Gives each task one turn, with an equal share of what is left. A slice replaces the share of the time.
  std::vector<Usage> round(const TaskNumbers& tasks, const Run& run, Slice slice = {});
  /// Gives the tasks ever longer slices of time, so that cheap findings come first. Returns those that still lack time.
  /// Under a limit on work all shares are small anyway, and it runs nothing.
  TaskNumbers in_slices(TaskNumbers tasks, const Run& run);
  /// Runs a round. A task that lacks something gets a further turn whenever the others have left it twice as much.
  void in_shares(TaskNumbers tasks, const Run& run);

  /// Returns the time that is left for each of so many tasks.
  [[nodiscard]] Slice time_share(std::size_t tasks) const;
  /// Returns the limit that is reached, or Stop::finished.
  [[nodiscard]] explore::Stop stop() const;

 private:
  Budget budget_;  // what is left
  Deadline end_;
  std::size_t workers_;
};

}  // namespace heapsum::task
