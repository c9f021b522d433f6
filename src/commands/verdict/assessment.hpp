// SPDX-License-Identifier: Apache-2.0
// Weighs the search, the proofs and the failures of a table against each other.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include <heapsum/verdict/table.hpp>

namespace heapsum::verdict {

/// The inputs on which the method fails only as confirmed, the most first.
enum class Coverage : std::uint8_t { all, within_accepted_bounds, open };

inline Coverage coverage_of(report::Verdict premise) {
  if (premise == report::Verdict::safe) return Coverage::all;
  return premise == report::Verdict::within_bounds ? Coverage::within_accepted_bounds
                                                   : Coverage::open;
}

struct Assessment {
  Coverage coverage = Coverage::open;
  std::vector<Gap> gaps{};                    // that no proof has discharged
  std::vector<report::Standing> standings{};  // of Searched::properties
  std::optional<report::Induction> induction{};
  std::optional<report::Proof> proof{};
  bool is_proved = false, rests_on_models = false;
  /// Of a proof that leaves something open: nothing about an invariant is open, or nothing else is.
  bool proves_invariants = false, proves_failures = false;
  bool has_closed_states = false;  // and the user accepts their bound
  bool rests_on_states = false;    // for the exit code, they stand in for the rest of the search
  bool is_refuted = false;         // a confirmed failure contradicts what heapsum has shown
};

/// Calls under --keeps have shown a wrong result, of which the searches and the proofs of a table say nothing.
inline bool is_of_contents(const Confirmed& failure) {
  return failure.by == Confirmed::By::calls && failure.defect.is_of_law();
}

Assessment assess(const Table& table);

}  // namespace heapsum::verdict
