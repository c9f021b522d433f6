// SPDX-License-Identifier: Apache-2.0
// Walks of two machines in lock step, on one thread or several. The machines are those that `run` explores with.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include <heapsum/apps/diff/diff.hpp>
#include <heapsum/bisim/check.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::diff {

struct Sides {
  task::Task left, right;
  std::string left_name, right_name;
};

Sides sides_of(const programs::Target& target, const Settings& settings);

/// The result of a walk. It holds no state, so it may pass between threads.
struct Walked {
  bisim::Result counts{};
  std::optional<report::DiffFindings::Disagreement> disagreement{};
  semantics::RuleCounts fired{};  // by both sides; of a single walk only
};

using OnPairs = std::function<void(std::uint64_t related)>;

Walked walked(const Sides& sides, const OnPairs& on_progress = {}, const bisim::Share& share = {});
/// Gives the result of `walked`, unless a limit stops it. `on_progress` gets one call at a time.
Walked walked_in_parallel(const Sides& sides, std::size_t threads, const OnPairs& on_progress);

report::DiffFindings findings_of(const Sides& sides, const Walked& walk,
                                 const task::BoundKinds& accepted);

/// Apart from paths that a bound has cut.
inline bool is_all_compared(const bisim::Result& r) {
  return r.stop == explore::Stop::finished && !bisim::has_uncompared(r);
}

struct Deepest {
  Sides sides;  // with the smallest k of a disagreement
  Walked walk;
  std::optional<std::uint32_t> related_k;
};
/// Walks with growing k, up to that of the sides.
Deepest deepened(const Sides& sides, const Settings& settings);

}  // namespace heapsum::diff
