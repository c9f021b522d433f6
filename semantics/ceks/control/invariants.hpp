// SPDX-License-Identifier: Apache-2.0
// The places where the rules ask whether they run an invariant of the entry (heapsum/semantics/invariants.hpp).
#pragma once

#include "ceks/rules.hpp"

namespace heapsum::semantics::ceks {

/// `unwind` has been reached by so many calls or iterations. Returns the bound that cuts the path, which may be none.
Bound bound_beyond_unwind(const Step& s, const Config& c, Bound of_method, std::uint32_t count);

/// Ends the path in an error or a false assumption.
void fail(const Step& s, Config& c, const Outcome& outcome);

/// An exception leaves the condition of an `assert` or `assume`.
void throw_at_check(const Step& s, Config& c, Thrown x, const CheckOf& k);

}  // namespace heapsum::semantics::ceks
