// SPDX-License-Identifier: Apache-2.0
// Z3 turns integer products and quotients into circuits, and hardly counts that as work. This estimates their size beforehand.
#pragma once

#include <cstdint>

#include "question.hpp"

namespace heapsum::solver {

struct CircuitSize {
  std::uint64_t adders = 0;  // of one bit
  bool has_floats = false;   // also if they are computed from integers
};

CircuitSize circuit_size(const guard::Terms& terms, const Question& q);

}  // namespace heapsum::solver
