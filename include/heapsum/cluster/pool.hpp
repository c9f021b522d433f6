// SPDX-License-Identifier: Apache-2.0
// The workers of a command: some threads on each rank of its job. One Scheduler gives them their units.
//
// A pool serves either `run`, for one unit that workers split among themselves, or `call`, for many that are never split
// (calls.hpp has the typed form).
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include <heapsum/cluster/job.hpp>
#include <heapsum/cluster/scheduler.hpp>
#include <heapsum/cluster/unit.hpp>

namespace heapsum::cluster {

/// A worker's line to the scheduler. The two questions cost one atomic load each.
class Channel {
 public:
  Channel() = default;
  Channel(const Channel&) = delete;
  Channel& operator=(const Channel&) = delete;
  virtual ~Channel() = default;

  /// Another worker is idle, and waits for `give`.
  [[nodiscard]] virtual bool is_wanted() const = 0;
  [[nodiscard]] virtual bool is_stopped() const = 0;
  virtual void give(Unit part) = 0;
  virtual void report(Report report) = 0;
};

using Handler = std::function<Finish(const Unit&)>;
/// Each thread of a rank makes its own handler, and destroys it.
using MakeHandler = std::function<Handler(std::size_t thread, Channel&)>;

class Coordinator;

class Pool {
 public:
  /// Without a job there are only these threads. On a helper it does not return: it serves units, and then throws Dismissal.
  Pool(Job* job, std::size_t threads, Splitting splitting, const MakeHandler& make);
  Pool(const Pool&) = delete;
  Pool& operator=(const Pool&) = delete;
  ~Pool();

  [[nodiscard]] std::size_t workers() const;

  struct Observer {
    /// Gets the data of each report, one call at a time. Those of a checkpoint come first. False stops all workers.
    std::function<bool(std::size_t worker, const std::string& data)> on_report;
    /// Is called ten times a second on the calling thread, and never beside on_report. False stops all workers.
    std::function<bool()> on_tick;
  };
  /// Returns the number of units that nobody began, because the workers were stopped. Throws what a handler has thrown.
  std::size_t run(const Unit& root, const Observer& observer);

  /// Waits for a free worker. If that is a thread of this rank, the calling thread takes its place, calls `here`, and there is no
  /// reply. Several threads may call it at once.
  std::optional<std::string> call(const std::function<std::string()>& request,
                                  const std::function<void()>& here);

  [[nodiscard]] bool has_checkpoint() const { return job_ != nullptr && job_->checkpoint_; }
  /// These two require a checkpoint.
  std::optional<std::string> stored(const std::string& key);
  void store(const std::string& key, std::string reply);

 private:
  [[noreturn]] void serve(std::size_t threads, const MakeHandler& make);

  Job* job_;
  std::unique_ptr<Coordinator> coordinator_;
};

}  // namespace heapsum::cluster
