// SPDX-License-Identifier: Apache-2.0
// The passes of `equiv`, in their order. CONTRIBUTING.md has the worth of each.
//
// Opening the versions finds the bodies in lockstep. Outward::all (edits/outward.cpp) then runs the walks, the pools, the search of
// built states, the edited methods with the lemmas, the hints, the proofs by callees, the other callers, the call sequences,
// the test of the proofs by lockstep, and the chosen pairs. The ledger and the audit come last.
// One pair (PairBounds::best in bounds.cpp) gets the lowest bounds, the given bounds, the fixed lengths and the higher bounds, and
// then the sampled inputs.
#pragma once

#include <heapsum/attempts/pass.hpp>

namespace heapsum::equiv::pass {

inline constexpr task::Pass kLockstep{"equiv:lockstep"};
inline constexpr task::Pass kPools{"equiv:pools"};
inline constexpr task::Pass kLemmas{"equiv:lemmas"};
inline constexpr task::Pass kHints{"equiv:hints"};
inline constexpr task::Pass kCallees{"equiv:callees"};
inline constexpr task::Pass kLowestBounds{"equiv:lowest-bounds"};
inline constexpr task::Pass kFixedLengths{"equiv:fixed-lengths"};
inline constexpr task::Pass kHigherBounds{"equiv:higher-bounds"};

}  // namespace heapsum::equiv::pass
