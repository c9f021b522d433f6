// SPDX-License-Identifier: Apache-2.0
// Command lines that start heapsum-mpi on this machine, over the loopback interface.
#pragma once

#include <regex>
#include <string>

#include <fmt/format.h>

#include "../reading/folder.hpp"

namespace heapsum::testing {

inline const std::string kMpirun =
    "mpirun -q --allow-run-as-root --oversubscribe --bind-to none --mca pml ob1 --mca btl self,tcp "
    "--mca btl_tcp_if_include lo --mca oob_tcp_if_include lo";

inline std::string on_ranks(int ranks, const std::string& command) {
  return fmt::format("{} -n {} heapsum-mpi {} </dev/null", kMpirun, ranks, command);
}

inline std::string in_tree(const std::string& name) { return (root() / name).string(); }

/// Blanks the figures of a JSON report that depend on the clock or on the solver's caches.
inline std::string without_timings(const std::string& json) {
  const std::regex figure(
      R"re("(seconds|solver_seconds|peak_memory_bytes|seconds_to_summary)": ?[^,}\n]+|"queries": ?\{[^}]*\})re");
  return json.starts_with('{') ? std::regex_replace(json, figure, "$1") : json;
}

/// Adds up a figure of the lines of --stats, such as "steps" or "units?".
inline std::uint64_t sum_over_ranks(const std::string& stats, const std::string& figure) {
  const std::regex line(fmt::format(R"(rank \d+:.*? (\d+) {}\b)", figure));
  std::uint64_t sum = 0;
  for (auto at = std::sregex_iterator(stats.begin(), stats.end(), line);
       at != std::sregex_iterator(); ++at)
    sum += std::stoull((*at)[1]);
  return sum;
}

}  // namespace heapsum::testing
