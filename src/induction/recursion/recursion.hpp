// SPDX-License-Identifier: Apache-2.0
// What may be true of each call of a method that calls itself, and why such calls do not nest deeply. As of loops, candidates are
// dropped until the rest is inductive (../invariants.hpp).
#pragma once

#include <compare>
#include <set>
#include <string>
#include <vector>

#include <heapsum/induction/prove.hpp>

#include "invariants.hpp"

namespace heapsum::induction {

/// A number that each nested call changes so that about a thousand can follow each other, at most: x, or x - y where y is another
/// parameter.
struct Measure {
  enum class Kind : std::uint8_t { falls, rises, halves };
  Kind kind{};
  syntax::LocalSlot x{}, y{};
};

/// What a call may throw.
struct Throws {
  Failure failure{};
  syntax::ClassId of{};  // of an exception: its class, or one above it
  auto operator<=>(const Throws&) const = default;
};

/// Its variables are the receiver, the arguments and then the result. The entry of a candidate is the outermost call.
struct Recursion {
  SlotTypes types{};
  Writes writes{};
  std::set<Candidate> of_calls{}, of_results{};
  std::vector<Measure> measures{};  // the last is the one that is tried
  std::set<Throws> throws{};        // it grows
};

/// With all candidates.
Recursion recursion_of(const syntax::Program& program, syntax::MethodId m, SlotTypes declared,
                       Writes writes);

/// "The measure bounds the call with the arguments `inner`, made by the one with `outer`."
Formula formula(guard::Terms& terms, const Measure& m, const Variables& outer,
                const Variables& inner);

RecursionProof proof_of(const syntax::Method& method, const Recursion& r);

}  // namespace heapsum::induction
