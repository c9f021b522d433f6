// SPDX-License-Identifier: Apache-2.0
// Runs a command in a worker process, so that its findings outlast a crash, a kill or the watchdog.
//
// The worker does everything that the command does, and writes the reports. It also hands each finding over through a pipe. The
// supervisor only collects these bytes, and acts if the worker ends before its command has. The worker never outlives it.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace heapsum::cli {

enum class Fault : std::uint8_t { limit, bug };

/// What the supervisor knows of a worker that ended before its command did.
struct AbruptEnd {
  Fault fault = Fault::bug;
  std::string reason{};                 // a clause: "the run did not stop at --timeout"
  std::vector<std::string> findings{};  // as they were handed over, the oldest first
  bool was_writing = false;             // streams may have a part of the reports
};

/// Returns in both processes, each with its exit code. The supervisor's is that of `work`, or that of `conclude` after an abrupt
/// end. Under a debugger, or if no process can be created, `work` runs in this process.
/// A worker that stays stopped or idle after a signal, or after `limit` unless that is 0, is killed.
int supervised(const std::function<int()>& work,
               const std::function<int(const AbruptEnd&)>& conclude,
               std::chrono::duration<double> limit);

// The worker's side. Any thread may call these. Without a supervisor they do nothing.

[[nodiscard]] bool is_supervised();
void hand_over(std::string_view findings);
/// Drops what was handed over, before the next run of --watch.
void withdraw_findings();
/// Says that the worker begins to write its reports.
void note_writing();
/// Ends the worker at once. It allocates nothing, because memory may have run out.
void give_up(Fault fault, std::string_view reason);

}  // namespace heapsum::cli
