// SPDX-License-Identifier: Apache-2.0
#include "meter.hpp"

#include <array>
#include <atomic>
#include <cerrno>
#include <charconv>
#include <csignal>
#include <cstdlib>
#include <string_view>

#include <execinfo.h>
#include <sys/time.h>
#include <unistd.h>

#include <heapsum/base/budget.hpp>

namespace heapsum::cli {

namespace {

constexpr int kTickMs = 20, kFirstGapMs = 300, kSecondMs = 1000;

/// Uses only what a signal handler may call.
void print_gap(int milliseconds) {
  constexpr std::string_view kStart = "heapsum: meter: ";
  std::array<char, 64> line{};
  char* end = line.data() + kStart.copy(line.data(), kStart.size());
  end = std::to_chars(end, &line.back(), milliseconds).ptr;
  *end++ = '\n';
  if (::write(STDERR_FILENO, line.data(), static_cast<std::size_t>(end - line.data())) < 0) return;
  std::array<void*, 64> stack{};
  backtrace_symbols_fd(stack.data(), backtrace(stack.data(), stack.size()), STDERR_FILENO);
}

extern "C" void on_meter_tick(int) {
  static std::atomic<int> gap{0};
  if (was_budget_asked()) {
    gap = 0;
    return;
  }
  const int error = errno, now = gap += kTickMs;
  if (now == kFirstGapMs || now % kSecondMs == 0) print_gap(now);
  errno = error;
}

void set_meter_timer(int milliseconds) {
  const timeval tick{0, suseconds_t{milliseconds} * 1000};
  const itimerval timer{tick, tick};
  setitimer(ITIMER_PROF, &timer, nullptr);
}

bool is_meter_wanted() { return std::getenv("HEAPSUM_METER") != nullptr; }

}  // namespace

void start_meter() {
  if (!is_meter_wanted()) return;
  // The first call loads the unwinder, which a handler must not do.
  void* frame = nullptr;
  backtrace(&frame, 1);
  std::signal(SIGPROF, on_meter_tick);
  set_meter_timer(kTickMs);
}

void stop_meter() {
  if (is_meter_wanted()) set_meter_timer(0);
}

}  // namespace heapsum::cli
