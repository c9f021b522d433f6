// SPDX-License-Identifier: Apache-2.0
// The accounts to which the parts of one search report.
#pragma once

#include "effort.hpp"
#include "findings.hpp"
#include "lessons.hpp"

namespace heapsum::closure {

/// A claim for a smaller size would hardly be one for a state that holds an element.
inline constexpr std::uint32_t kLeastClaimed = 2;

struct Record {
  Failures& failures;
  Lessons lessons;
  Effort effort;
  Findings findings{};
  LeftOut left_out{};

  [[nodiscard]] bool is_interrupted() const { return lessons.is_void() || effort.is_stopped(); }
  /// A search that was stopped keeps its evidence, whatever it has learned.
  [[nodiscard]] bool must_start_again() const { return lessons.is_void() && !effort.is_stopped(); }
  [[nodiscard]] bool has_never_run(const Member& m) const {
    return m.method != nullptr && !m.is_excluded && !m.is_default &&
           (lessons.is_driven(m) || !m.invariant.empty()) && !findings.methods.contains(m.method);
  }
};

}  // namespace heapsum::closure
