// SPDX-License-Identifier: Apache-2.0
// The application behind `heapsum diff`: two policies on one program, walked in lock step by bisim::check, and what
// came of it.
//
//   const report::DiffFindings found = diff::compared(target, {.left = PolicyName::lazy});
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include <heapsum/programs/target.hpp>
#include <heapsum/report/diff.hpp>
#include <heapsum/task/settings.hpp>

namespace heapsum::diff {

struct Settings {
  task::Settings how{};  // of both sides, but for the mode
  semantics::PolicyName left = semantics::PolicyName::lazy;
  semantics::PolicyName right = semantics::PolicyName::summary;
  std::function<void(std::uint64_t pairs)> on_progress{};  // so many are related so far
  task::BoundKinds accepted{};  // paths that these cut leave the sides related within bounds
  bool has_published_rule =
      false;  // the summary initialises by the paper's wrong rule (docs/reference/semantics.md, D1)
  std::uint64_t samples = 0;  // if not 0, only so many sampled paths are compared
  std::uint64_t seed = 0;     // of the sampled paths
  bool certifies =
      false;  // Z3 checks the summary, and there is no left side; the progress counts paths
  std::ostream* certificate = nullptr;  // gets the queries of that check
  std::string command{};                // writes that certificate again
};

/// Why these sides cannot be compared; empty: they can.
std::string complaint(const Settings& settings);

/// `complaint` is empty, and the bounds fit the target (task::bounds_of).
report::DiffFindings compared(const programs::Target& target, const Settings& settings);

/// The generated programs to compare the sides on.
struct Series {
  std::uint64_t count = 0, seed = 0;
  std::string file{};  // the name of a counterexample; empty: one with its seed and number
  std::function<void(const std::string& state)> on_progress{};
};

/// Compares programs until `count` are related within the bounds, or one is not, which it shrinks. The limit on work is that of
/// one program. It writes no file. Requires: `complaint` is empty, and the scope names no class.
report::RandomDiffFindings compared(const Series& series, const Settings& settings);

}  // namespace heapsum::diff
