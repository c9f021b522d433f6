// SPDX-License-Identifier: Apache-2.0
// The methods that JML contracts become, by the names that jml/weave.hpp gives them.
#pragma once

#include "own_code.hpp"

namespace heapsum::assumptions {

/// The method is a conjunct of a written invariant.
bool is_invariant(const OwnMethod& m);
/// Returns the method of `in` that checks `m` against its contract, or null.
const OwnMethod* driver_of(OwnCode& code, const Klass& in, const OwnMethod& m);
/// Returns the method that a driver checks. Any other method is returned itself.
const OwnMethod& driven_by(OwnCode& code, const OwnMethod& driver);

}  // namespace heapsum::assumptions
