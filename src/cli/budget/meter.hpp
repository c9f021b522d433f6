// SPDX-License-Identifier: Apache-2.0
// The meter finds code that computes without asking its budget, and which therefore no limit can stop. `./dev limits` reads it.
//
// If HEAPSUM_METER is set, a timer samples the processor time of the process. After 0.3 s without a look at any budget, and again
// after each full second, it prints "heapsum: meter: MILLISECONDS" and the stack to standard error.
#pragma once

namespace heapsum::cli {

void start_meter();
void stop_meter();

}  // namespace heapsum::cli
