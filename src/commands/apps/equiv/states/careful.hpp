// SPDX-License-Identifier: Apache-2.0
// The differences of walks and seeded calls that count with --inputs built.
#pragma once

#include <heapsum/calls/pool.hpp>

#include "versions.hpp"

namespace heapsum::equiv {

struct ShownDifference {
  const calls::Sequence& sequence;
  const callers::Calls& calls;            // up to the one whose end differs
  std::optional<std::string> observer{};  // as in DifferingCalls
};

/// The calls are on a compared class, do not end in an excluded member, and pass callers::breach. Without the option, all count.
bool counts_as_built(const ShownDifference& shown, const Versions& versions,
                     const Settings& settings, callers::Api& api);

}  // namespace heapsum::equiv
