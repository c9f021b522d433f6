// SPDX-License-Identifier: Apache-2.0
// One command on several ranks, or with a checkpoint.
//
// Rank 0 runs the command, and opens one Pool for its units. Only then do the other ranks, the helpers, get the input files and run
// the same command on their copy. It takes them as far as the same Pool, where they serve units until the job ends.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <stdexcept>
#include <string>
#include <vector>

#include <heapsum/cluster/checkpoint.hpp>
#include <heapsum/cluster/link.hpp>

namespace heapsum::cluster {

using Clock = std::chrono::steady_clock;

/// The job cannot go on, and that is no bug. what() is ready to print.
struct Refusal : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// Unwinds a helper's command when the job ends.
struct Dismissal {};

struct RankStats {
  std::uint64_t units = 0, steps = 0, repeated = 0;
  Clock::duration busy{}, idle{};  // summed over its threads
};

class Post;

class Job {
 public:
  struct Settings {
    std::string build{}, jdk{}, options{};  // the same on all ranks
    std::string checkpoint{};               // empty: none
    Opening opening = Opening::create;
    std::function<void(Job&)> share_inputs{};  // called on rank 0, when they are needed
    std::function<int()> signal{};             // the one that has interrupted this rank, or 0
    std::function<void(int)> interrupt{};      // acts as if this rank had got it
    std::function<void()> on_ready{};          // called on a helper that has come to its pool
  };

  /// Without a link, this is the only rank.
  Job(Link* link, Settings settings);
  Job(const Job&) = delete;
  Job& operator=(const Job&) = delete;
  /// Waits for the other ranks.
  ~Job();

  [[nodiscard]] bool is_helper() const { return link_ != nullptr && link_->rank() > 0; }
  [[nodiscard]] std::size_t ranks() const { return link_ != nullptr ? link_->ranks() : 1; }
  [[nodiscard]] std::size_t ranks_on_node() const {
    return link_ != nullptr ? link_->ranks_on_node() : 1;
  }

  // Rank 0.
  /// Throws a Refusal if a helper has another build, JDK or command line.
  void greet();
  /// Adds files, by absolute path, to the input of the job.
  void share(const std::vector<std::string>& files);
  /// Helpers can read the note under this name.
  void share(const std::string& name, const std::string& note) { notes_[name] = note; }
  /// The command has no units. Warns the user of helpers, and throws a Refusal for a checkpoint.
  void decline(const std::string& why) const;
  /// By rank, once the pool is closed.
  [[nodiscard]] const std::vector<RankStats>& stats() const { return stats_; }

  // Helpers.
  /// Waits for the input, copies it below `root`, and enters the copy of the working directory. False: the job ended first.
  bool await_input(const std::function<std::string()>& root);
  /// The folder that stands for / of rank 0. It is empty on rank 0.
  [[nodiscard]] const std::string& root() const { return root_; }
  [[nodiscard]] std::string note(const std::string& name) const;
  /// Rank 0 began its command so much earlier.
  [[nodiscard]] Clock::duration head_start() const { return head_start_; }
  /// The command ended before its pool.
  void fail(const std::string& why);

 private:
  friend class Pool;

  /// Opens the checkpoint and sends the input. Returns the threads of each helper that is ready, by rank.
  std::map<std::size_t, std::size_t> start();
  void send_input();
  /// Passes an interrupt of this rank on to the others, once.
  void spread_interrupt();

  Link* link_;
  Settings settings_;
  std::unique_ptr<Post> post_;
  std::unique_ptr<Checkpoint> checkpoint_{};
  std::vector<std::string> files_{};
  std::map<std::string, std::string> notes_{};
  std::vector<RankStats> stats_{};
  std::string root_{};
  Clock::time_point begin_ = Clock::now();
  Clock::duration head_start_{};
  bool has_ended_ = false, has_spread_ = false;
};

}  // namespace heapsum::cluster
