// SPDX-License-Identifier: Apache-2.0
// The natural loops of a method, and what their tests depend on. The answers choose labels and searches, and prove nothing.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include <heapsum/analysis/calls.hpp>

namespace heapsum::analysis {

/// The indices of instructions.
using Instructions = std::set<std::size_t>;

struct Loop {
  MethodPlace in;
  std::size_t head;
  Instructions body;  // with the head
};

/// An inner loop comes before the loops around it.
std::vector<Loop> loops_of(Code& code, const MethodPlace& method);

/// The reasons why a correct loop may run on for as long as one thread calls it with fixed inputs.
enum class OpenEnd : std::uint8_t {
  written_as_endless,
  reads_volatile,
  reads_clock,
  reads_input,
  asks_callback,
  waits,
  exits_jvm,
};

std::optional<OpenEnd> open_end_of(CallGraph& code, const Loop& loop);

/// Each iteration moves a counter by a constant towards a fixed limit, so the loop ends.
bool is_counted(Code& code, const Loop& loop);

/// An iteration is *idle* if it writes nothing that the tests of its loop read. An index, a divisor and a call that may throw count
/// as tests. Returns the instructions that may write such a location, or nothing if every iteration has one of them.
std::optional<Instructions> progress_unless_idle(CallGraph& code, const Loop& loop);

}  // namespace heapsum::analysis
