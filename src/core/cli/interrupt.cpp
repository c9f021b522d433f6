// SPDX-License-Identifier: Apache-2.0
#include <heapsum/cli/interrupt.hpp>

#include <cerrno>
#include <chrono>
#include <csignal>

namespace heapsum::cli {

namespace {

using Clock = std::chrono::steady_clock;

// `timeout` sends its signal twice: to the process, and to its group. That is one interrupt.
constexpr std::chrono::milliseconds kEcho{250};

std::atomic<bool> stop{false}, does_later_kill{true};
std::atomic<int> received{0};
std::atomic<pid_t> forwarded_to{0};
std::atomic<Clock::rep> first_at{0};
static_assert(std::atomic<bool>::is_always_lock_free && std::atomic<int>::is_always_lock_free &&
              std::atomic<Clock::rep>::is_always_lock_free);

extern "C" void on_signal(int number) {
  const Clock::rep now = Clock::now().time_since_epoch().count();
  Clock::rep first = 0;
  if (first_at.compare_exchange_strong(first, now)) {
    received = number;
    stop = true;
    const int error = errno;
    if (const pid_t worker = forwarded_to; worker > 0) kill(worker, number);
    errno = error;
  } else if (does_later_kill && Clock::duration(now - first) > kEcho) {
    std::signal(number, SIG_DFL);
    std::raise(number);
  }
}

}  // namespace

void catch_interrupts() {
  std::signal(SIGINT, on_signal);
  std::signal(SIGTERM, on_signal);
  std::signal(SIGPIPE, SIG_DFL);  // a reader that went away ends us quietly
}

void forward_interrupts(pid_t worker) {
  forwarded_to = worker;
  if (worker > 0 && received != 0) kill(worker, received);
}

void ignore_later_interrupts() { does_later_kill = false; }

void note_interrupt(int signal) {
  received = signal;
  stop = true;
}

void cancel_run() { stop = true; }

void withdraw_cancel() {
  stop = false;
  if (received != 0) stop = true;  // in this order, a signal in between is not lost
}

const std::atomic<bool>& interrupted() { return stop; }
int interrupting_signal() { return received; }

}  // namespace heapsum::cli
