// SPDX-License-Identifier: Apache-2.0
// The passes of `check` that a developer can leave out, in the order of a run. CONTRIBUTING.md has all passes, with their worth.
//
// `kRunSteps` (check.cpp) orders those of the whole run. Its step `search` has those of `Checker::all` (schedule.cpp)
// for the attempts of all methods, and of `Analyses::first_attempt` (targets/analyses.cpp) within one attempt. The searches, the labels,
// the check of wrapped lambdas and the audit cannot be left out.
#pragma once

#include <heapsum/attempts/pass.hpp>

namespace heapsum::check::pass {

/// With --keeps, tests the checkers on brief random walks.
inline constexpr task::Pass kFirstWalks{"check:first-walks"};
/// With --keeps, tests the laws of containers and of collections on a JVM.
inline constexpr task::Pass kLaws{"check:laws"};
/// Proves the easiest methods first, so that they get few seeded calls.
inline constexpr task::Pass kQuickProofs{"check:quick-proofs"};
/// Runs a concrete scan, with at most a fifth of the limits.
inline constexpr task::Pass kSeededCalls{"check:seeded-calls"};
/// Gives only a brief attempt to a method without callees, if seeded calls make all its properties fail.
inline constexpr task::Pass kEarlyStop{"check:early-stop"};

/// Tries the proof with abstract models before the search, with a thirtieth of the prover's limits.
inline constexpr task::Pass kBriefProver{"check:brief-prover"};
/// Searches again with arrays of any length, if only their bound left something out.
inline constexpr task::Pass kFreeLengths{"check:free-lengths"};
/// Proves the loops and recursions of the searched program by induction.
inline constexpr task::Pass kInduction{"check:induction"};
/// With --keeps, proves a method for lists and arrays of every size.
inline constexpr task::Pass kPositions{"check:positions"};
/// Proves a method that assumes the invariant of a tree, for trees of every size.
inline constexpr task::Pass kTrees{"check:trees"};
/// Tries the proof with abstract models again, with half of the method's work.
inline constexpr task::Pass kFullProver{"check:full-prover"};

/// Runs a method without a defect on a few inputs, on a JVM.
inline constexpr task::Pass kSampledInputs{"check:sampled-inputs"};
/// Searches a stopped method at the lowest bounds, with a tenth of its limits.
inline constexpr task::Pass kLowestBounds{"check:lowest-bounds"};
/// Searches with strings as long as the literals that the code compares.
inline constexpr task::Pass kLiteralLengths{"check:literal-lengths"};
/// Raises the bounds that left something out, with the work that is left.
inline constexpr task::Pass kHigherBounds{"check:higher-bounds"};

/// With --keeps, attacks the verdicts with longer walks, unless calls have shown a defect.
inline constexpr task::Pass kLastWalks{"check:last-walks"};
/// Scans the methods whose defects no calls have reached, with at most a fifth of the limits.
inline constexpr task::Pass kScanOfSuspects{"check:scan-of-suspects"};
/// Asks the search of states about the defects that are still unreached.
inline constexpr task::Pass kStates{"check:states"};
/// With --keeps, searches the states of a class that is inconclusive, or that breaks without known calls.
inline constexpr task::Pass kKeptStates{"check:kept-states"};
/// With --keeps, proves what the methods of a container do to its entries.
inline constexpr task::Pass kContents{"check:contents"};

}  // namespace heapsum::check::pass
