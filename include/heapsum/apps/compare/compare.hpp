// SPDX-License-Identifier: Apache-2.0
// The application behind `heapsum compare`: each mode within each bound, in a process of its own, and one table of it
// all. A mode that fails or runs out of time goes no further.
//
//   const report::Comparison table = compare::measured(target, {.modes = …, .ks = {1, 2, 3}});
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/explore/engine.hpp>
#include <heapsum/programs/target.hpp>
#include <heapsum/report/comparison.hpp>
#include <heapsum/task/settings.hpp>

namespace heapsum::cluster {
class Job;
}

namespace heapsum::compare {

using OnProgress = std::function<void(const explore::Result&)>;

using Scope = std::map<std::string, std::uint32_t>;

/// A policy with settings of its own. Its k, scope and budget are those of the comparison.
struct Column {
  task::Settings how;
  report::ComparisonColumn shown{};  // without a name for one of Settings::modes
};

struct Settings {
  task::Settings how{};  // of each row, but for mode and k; so many rows at a time as it has jobs
  std::vector<task::Mode> modes{};
  std::vector<std::uint32_t>
      ks{};  // the least first; empty: for each scope, a k that reaches all of its objects
  /// What a row tells of its progress, by the row's name: "lazy, k 3". Empty: nobody asks.
  std::function<OnProgress(const std::string& row)> progress{};
  std::vector<Scope>
      scopes{};  // of the same classes, none before a smaller one; empty: that of `how`
  std::optional<std::uint32_t> repeat{};  // runs of each row, for its processor time
  bool estimates = false;  // the paths of the rows that a lazy policy does not finish
  std::vector<Column>
      columns{};  // measured after the modes; their names differ from each other and from the policies'
  std::string flags{};  // the options behind `how`, which the reports record
};

/// Its bounds fit the target (task::bounds_of).
report::Comparison measured(const programs::Target& target, const Settings& settings,
                            cluster::Job* job = nullptr);

/// Returns a comparison for each target and scope.
std::vector<report::Comparison> measured(std::span<const programs::Target> targets,
                                         const Settings& settings, cluster::Job* job = nullptr);

/// Pictures are drawn by gnuplot, where it is installed.
bool has_gnuplot();
/// The picture that a script draws; the error is ready to print behind "error: ".
Result<std::string, std::string> drawn(const std::string& script);

}  // namespace heapsum::compare
