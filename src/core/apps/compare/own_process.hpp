// SPDX-License-Identifier: Apache-2.0
// Work in a process of its own, so that its memory and its end are its own.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include <heapsum/base/budget.hpp>

namespace heapsum::compare {

inline constexpr std::chrono::seconds kGrace{10};  // after the timeout, before a row is killed

struct ProcessEnd {
  std::string result;   // what the work gave
  std::string trouble;  // empty: it gave its result. Else why not: "out of memory", …
  std::uint64_t peak_memory_bytes = 0;
  bool has_crashed = false;  // otherwise a limit is the cause of the trouble
};

/// Runs `work` in a child of this process and waits for it. Once the budget is cancelled, the child gets SIGTERM, so that
/// the work can end with what it knows; at its deadline the child is killed. It never outlives this process.
ProcessEnd in_own_process(const std::function<std::string()>& work, const Budget& budget);

}  // namespace heapsum::compare
