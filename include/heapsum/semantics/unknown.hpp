// SPDX-License-Identifier: Apache-2.0
// An object of the input of which nothing is known yet, for those who make states as the machine
// does: the relation of bisim completes states of the lazier policies.
#pragma once

#include <heapsum/guard/formula.hpp>
#include <heapsum/semantics/config.hpp>
#include <heapsum/semantics/machine.hpp>

namespace heapsum::semantics {

/// Its fields, except ghost fields, are uninitialised or unread; an array has `elements` of them beside its length.
Object unknown_object(const syntax::Program& program, ClassId of, std::uint32_t elements);

/// Returns the condition that an array or string of the input may have the length.
Formula is_admitted_length(const syntax::Program& program, guard::Terms& terms,
                           const Bounds& bounds, ClassId of, NumberTerm length);

/// Gives an array or string of the input that was just added a length, a fresh unknown. The path says
/// from then on that it is not negative where the object exists, and of an array that it is within
/// the bound; c says that longer arrays are left out.
void bound_length(const syntax::Program& program, guard::Terms& terms, const Bounds& bounds,
                  Config& c, Location l);

}  // namespace heapsum::semantics
