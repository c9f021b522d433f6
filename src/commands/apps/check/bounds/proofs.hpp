// SPDX-License-Identifier: Apache-2.0
// The proofs of a method as evidence: those of the searched program, and that of a Java method with abstract models.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include <heapsum/attempts/ladder.hpp>
#include <heapsum/verdict/evidence.hpp>

#include "beyond_bounds.hpp"
#include "targets/supply.hpp"

namespace heapsum::check {

/// A proof that leaves a full stack open leaves it open at the calls where the search met it, `overflows`.
verdict::Proved evidence_of(const BeyondBounds& shown, verdict::Proved::By by,
                            const std::set<Site>& overflows = {});

/// Keeps each proof with abstract models, since it does not depend on the bounds. Several threads may use it, each with
/// another method.
class Proofs {
 public:
  struct Found {
    std::optional<verdict::Proved> evidence{};
    lower::JavaNames grounds{};  // of its program
    bool is_late = false;

    [[nodiscard]] bool is_complete() const {
      return evidence && !evidence->has_given_up && !evidence->has_more_open &&
             evidence->open.empty();
    }
  };

  explicit Proofs(Supply& targets) : targets_(targets), slots_(targets.size()) {}

  /// Tries the proof, unless it is known or the rung is a brief one. It may use all the time of the rung.
  const Found& of(std::size_t at, const task::Rung& rung, Effort effort);

 private:
  struct Slot {
    Found found{};
    task::Clock::duration given{};  // to the last try, which ran out of time
    bool is_final = false;          // more work would give the same proof
  };
  struct Slots {
    Slot brief{}, full{};
  };

  Supply& targets_;
  std::vector<Slots> slots_;
};

}  // namespace heapsum::check
