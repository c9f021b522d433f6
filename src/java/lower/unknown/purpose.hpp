// SPDX-License-Identifier: Apache-2.0
// The use of a program, on which the choice among some models depends.
#pragma once

#include <cstdint>

namespace heapsum::lower {

enum class Purpose : std::uint8_t {
  concrete_run,
  exploration,
  verdict,  // needs every result that a JVM may choose
  bug_hunt  // proves nothing, so one likely result is enough
};

}  // namespace heapsum::lower
