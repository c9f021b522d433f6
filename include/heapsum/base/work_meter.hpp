// SPDX-License-Identifier: Apache-2.0
// The sum of the work that counts against a limit, over the whole process. The meter of `./dev limits` compares it with the
// processor time (docs/decisions/0025). No result depends on it, and nothing is summed unless the meter runs.
#pragma once

#include <cstdint>

namespace heapsum {

void start_metering_work();

/// Adds what a counter has gained since its last call. A total of 0 starts a new counter at that address.
void meter_work(const void* counter, std::uint64_t total);

/// Returns the work since the last call. A signal handler may call it.
std::uint64_t take_metered_work();

}  // namespace heapsum
