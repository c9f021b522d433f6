// SPDX-License-Identifier: Apache-2.0
// Tells a crash of a process from an end that the system or a user has given it.
#pragma once

#include <csignal>

namespace heapsum {

/// Any other signal comes from outside, as SIGKILL and SIGXCPU do at a limit of the system.
constexpr bool is_crash_signal(int signal) {
  return signal == SIGSEGV || signal == SIGBUS || signal == SIGABRT || signal == SIGILL ||
         signal == SIGFPE || signal == SIGTRAP;
}

}  // namespace heapsum
