// SPDX-License-Identifier: Apache-2.0
// Walks of two machines in lock step, on one thread or several. The machines are those that `run` explores with.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include <heapsum/apps/diff/diff.hpp>
#include <heapsum/bisim/check.hpp>
#include <heapsum/task/desk.hpp>

namespace heapsum::diff {

struct Sides {
  task::Task left, right;
  std::string left_name, right_name;
};

Sides sides_of(const programs::Target& target, const Settings& settings);
/// Returns the sides with another k. Unless the user has set --unwind, it follows k.
Sides at_k(Sides sides, std::uint32_t k);

/// The machines of a walk.
struct Machines {
  explicit Machines(const Sides& of) : sides(of), left(of.left), right(of.right) {}

  std::pair<bisim::Side, bisim::Side> start();
  void add_fired(semantics::RuleCounts& sum);
  report::DiffFindings::Disagreement described(const bisim::Disagreement& d);
  /// Returns an answer that one layer of a solver gave, and that the others have shown to be wrong.
  std::optional<report::DiffFindings::Disagreement> solver_fault();

  const Sides& sides;
  task::Desk left, right;
};

/// The result of a walk. It holds no state, so it may pass between threads.
struct Walked {
  bisim::Result counts{};
  std::optional<report::DiffFindings::Disagreement> disagreement{};
  semantics::RuleCounts fired{};  // by both sides; of a single walk only
  std::optional<report::SampledPaths> sampled{};
  std::optional<report::CertifiedPaths> certified{};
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
/// Walks with growing k, up to that of the sides. If that is out of reach, it also samples paths there.
Deepest deepened(const Sides& sides, const Settings& settings);

}  // namespace heapsum::diff
