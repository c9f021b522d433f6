// SPDX-License-Identifier: Apache-2.0
// The meter finds code that no limit can stop, because it does not ask its budget or does not count its work.
//
// If HEAPSUM_METER is set, a timer samples the processor time of the process. Each sample on standard error is a line
// "heapsum: meter: MILLISECONDS WORK LOOK" and the stack. WORK was counted in that time, and LOOK is 1 if any budget was asked.
// tools/testing/meter.py reads the samples.
#pragma once

namespace heapsum::cli {

void start_meter();
void stop_meter();

}  // namespace heapsum::cli
