// SPDX-License-Identifier: Apache-2.0
#include "meter.hpp"

#include <array>
#include <cerrno>
#include <charconv>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <string_view>

#include <execinfo.h>
#include <sys/time.h>
#include <unistd.h>

#include <heapsum/base/budget.hpp>
#include <heapsum/base/work_meter.hpp>

namespace heapsum::cli {

namespace {

constexpr int kTickMs = 50;

/// Uses only what a signal handler may call.
void print_sample(std::uint64_t milliseconds) {
  constexpr std::string_view kStart = "heapsum: meter:";
  std::array<char, 96> line{};
  char* end = line.data() + kStart.copy(line.data(), kStart.size());
  const std::uint64_t looks = was_budget_asked() ? 1 : 0;
  for (const std::uint64_t figure : {milliseconds, take_metered_work(), looks}) {
    *end++ = ' ';
    end = std::to_chars(end, &line.back(), figure).ptr;
  }
  *end++ = '\n';
  if (::write(STDERR_FILENO, line.data(), static_cast<std::size_t>(end - line.data())) < 0) return;
  std::array<void*, 96> stack{};
  backtrace_symbols_fd(stack.data(), backtrace(stack.data(), stack.size()), STDERR_FILENO);
}

extern "C" void on_meter_tick(int) {
  const int error = errno;
  print_sample(kTickMs);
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
  start_metering_work();
  std::signal(SIGPROF, on_meter_tick);
  set_meter_timer(kTickMs);
}

void stop_meter() {
  if (!is_meter_wanted()) return;
  set_meter_timer(0);
  print_sample(0);
}

}  // namespace heapsum::cli
