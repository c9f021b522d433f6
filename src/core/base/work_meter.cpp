// SPDX-License-Identifier: Apache-2.0
#include <heapsum/base/work_meter.hpp>

#include <atomic>
#include <unordered_map>
#include <utility>

namespace heapsum {

namespace {

// NOLINTBEGIN(cppcoreguidelines-avoid-non-const-global-variables): they serve a signal handler
std::atomic<bool> is_work_metered{false};
std::atomic<std::uint64_t> metered_work{0};
// NOLINTEND(cppcoreguidelines-avoid-non-const-global-variables)

}  // namespace

void start_metering_work() { is_work_metered = true; }

void meter_work(const void* counter, std::uint64_t total) {
  if (!is_work_metered.load(std::memory_order_relaxed)) return;
  thread_local std::unordered_map<const void*, std::uint64_t> totals;
  std::uint64_t& last = totals[counter];
  if (total == 0) last = 0;
  if (total > last) metered_work += total - std::exchange(last, total);
}

std::uint64_t take_metered_work() { return metered_work.exchange(0); }

}  // namespace heapsum
