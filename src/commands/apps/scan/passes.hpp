// SPDX-License-Identifier: Apache-2.0
// The passes of `scan`. `Scan::run` (scan.cpp) calls them, and `calls::Schedule` interleaves the rounds of the first four.
// CONTRIBUTING.md has their worth. `check` runs brief scans too, so leaving a pass out also changes those.
#pragma once

#include <heapsum/attempts/pass.hpp>

namespace heapsum::scan::pass {

/// Runs drivers on a JVM, with values that are drawn and mutated.
inline constexpr task::Pass kConcreteDrivers{"scan:concrete-drivers"};
/// Explores drivers whose values are symbolic.
inline constexpr task::Pass kSymbolicDrivers{"scan:symbolic-drivers"};
/// Explores a symbolic call on an object that a concrete driver has built.
inline constexpr task::Pass kPrefixedDrivers{"scan:prefixed-drivers"};
/// Explores a method on symbolic inputs, to learn whether further drivers can find anything.
inline constexpr task::Pass kSymbolicInputs{"scan:symbolic-inputs"};
/// Repeats a round for the laws of each class.
inline constexpr task::Pass kLaws{"scan:laws"};
/// Makes random walks over the members of each class, in the fourth concrete round.
inline constexpr task::Pass kWalks{"scan:walks"};
/// Searches the states of each linked class, after all rounds.
inline constexpr task::Pass kStates{"scan:states"};

}  // namespace heapsum::scan::pass
