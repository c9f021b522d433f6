// SPDX-License-Identifier: Apache-2.0
// Passes each defect to Settings::on_interim as soon as it is confirmed, in the form that the end of the check would give it:
// labelled, with the project's paths, and judged by --fail-on and the baseline. Only the search for calls is missing.
#pragma once

#include <map>
#include <mutex>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include <heapsum/apps/check/check.hpp>

namespace heapsum::check {

/// Several threads may use it at once.
class Interim {
 public:
  Interim(const programs::TargetList& list, const Settings& settings)
      : list_(list), settings_(settings) {}

  /// `target` is that of the list's method number `at`, or its outline.
  void add(std::size_t at, const programs::Target& target,
           const std::vector<report::Defect>& confirmed);
  /// The same for the bugs that seeded calls have reached in that method.
  void add_reached(std::size_t at, std::vector<report::Defect> bugs);

 private:
  using Position = std::pair<std::uint32_t, std::uint32_t>;            // line and column
  using Likeness = std::tuple<std::string, std::string, std::string>;  // file, title, expression

  void pass_on(std::vector<report::Defect> labelled, const programs::Targets& outline);

  const programs::TargetList& list_;
  const Settings& settings_;
  std::mutex mutex_{};  // for what follows
  /// A failure that first needs a null argument may come again without one.
  std::set<std::tuple<std::size_t, Likeness, Position, bool>> seen_{};
  /// A fingerprint counts the like defects before it, so a new one can change what the baseline says of the others.
  std::map<Likeness, std::map<Position, report::Defect>> defects_{};
};

}  // namespace heapsum::check
