// SPDX-License-Identifier: Apache-2.0
// Ctrl-C and SIGTERM ask the exploration to stop and to print what is known; the second one kills.
#pragma once

#include <atomic>

#include <sys/types.h>

namespace heapsum::cli {

void catch_interrupts();
/// Passes the first signal on to a worker, also if it has come already; 0: to none.
void forward_interrupts(pid_t worker);
/// A worker may get one signal twice, from the terminal and from its supervisor. So only the supervisor counts them.
void ignore_later_interrupts();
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
