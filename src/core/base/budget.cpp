// SPDX-License-Identifier: Apache-2.0
#include <heapsum/base/budget.hpp>

#include <algorithm>

namespace heapsum {

namespace {

// NOLINTNEXTLINE(cppcoreguidelines-avoid-non-const-global-variables): a signal handler reads it
std::atomic<bool> is_asked{false};

}  // namespace

bool Budget::is_cancelled() const {
  // Only the meter clears the flag, so threads do not contend for it.
  if (!is_asked.load(std::memory_order_relaxed)) is_asked.store(true, std::memory_order_relaxed);
  return cancel != nullptr && cancel->load(std::memory_order_relaxed);
}

Limit Budget::reached() const {
  if (lacks_memory()) return Limit::memory;
  if (is_late()) return Limit::time;
  if (is_cancelled()) return Limit::interrupt;
  return account != nullptr && account->spent >= account->most ? Limit::work : Limit::none;
}

Budget Budget::within(Clock::duration time) const {
  return until(std::min(end(), Clock::now() + time));
}

Budget Budget::extended(Clock::duration time) const {
  return deadline ? until(*deadline + time) : *this;
}

bool was_budget_asked() { return is_asked.exchange(false, std::memory_order_relaxed); }

}  // namespace heapsum
