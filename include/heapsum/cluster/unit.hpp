// SPDX-License-Identifier: Apache-2.0
// Units of work, and what a worker says of them. Their bytes mean something only to the command that makes them.
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <vector>

namespace heapsum::cluster {

struct Unit {
  std::string bytes{};
  std::uint32_t depth = 0;  // a deeper unit is probably smaller
  auto operator<=>(const Unit&) const = default;
};

/// States that the units `done` amount to the result `data` and the units `open`. That is true whatever other workers do, so
/// a checkpoint is a list of such reports. A report with nothing in `done` is not kept.
struct Report {
  std::vector<Unit> done{}, open{};
  std::string data{};
};

/// The end of a worker's unit.
struct Finish {
  std::string reply{};
  std::uint64_t steps = 0;     // of the machine, if the unit is part of an exploration
  std::uint64_t repeated = 0;  // further steps, which another worker had made before
};

}  // namespace heapsum::cluster
