// SPDX-License-Identifier: Apache-2.0
// Attempts as units of a job: each runs on a free worker of any rank, or comes from the checkpoint.
#pragma once

#include <optional>

#include <heapsum/cluster/calls.hpp>
#include <heapsum/task/bookmark.hpp>

#include "analyses.hpp"

namespace heapsum::check {

class SharedAttempts {
 public:
  /// It does not return on a helper.
  SharedAttempts(Attempts& here, Supply& targets, const Settings& settings, cluster::Job* job);

  [[nodiscard]] std::size_t workers() const { return calls_.workers(); }
  /// `how` differs from the settings only in what a Request has.
  CheckedMethod attempt(std::size_t at, const task::Settings& how, task::Deadline deadline,
                        const Beyond& beyond);

 private:
  struct Request {
    std::size_t at = 0;
    task::Limits limits{};
    std::optional<Work> work_share{};
    Beyond beyond{};
    lower::Extent extent{};
    explore::Merge merge{};
    std::optional<std::uint64_t> max_paths{};
    std::optional<task::Bookmark> bookmark{};
  };
  struct Reply {
    CheckedMethod checked{};
    Supply::Note note{};
    std::optional<task::Bookmark> bookmark{};
    bool is_final = false;
  };

  Reply answer(const Request& request, task::Deadline deadline);

  Attempts& here_;
  Supply& targets_;
  const Settings& settings_;
  cluster::Job* job_;
  Analyses analyses_{here_, targets_, settings_};
  cluster::Calls<Request, Reply> calls_;
};

}  // namespace heapsum::check
