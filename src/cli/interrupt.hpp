// SPDX-License-Identifier: Apache-2.0
// Ctrl-C and SIGTERM ask the exploration to stop and to print what is known; the second one kills.
#pragma once

#include <atomic>

namespace heapsum::cli {

void catch_interrupts();
/// Acts as the first signal does, for one that another rank has got.
void note_interrupt(int signal);
/// Asks the run to stop without a signal. The request is withdrawn before the next run of --watch.
void cancel_run();
void withdraw_cancel();
/// Set by the first signal, and by cancel_run.
const std::atomic<bool>& interrupted();
/// Which it was; 0: none.
int interrupting_signal();

}  // namespace heapsum::cli
