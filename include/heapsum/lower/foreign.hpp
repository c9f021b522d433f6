// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <set>

#include <heapsum/lower/lower.hpp>

namespace heapsum::lower {

/// Returns the generated methods of a checked program, and those of the JDK unless the class of the entry or of an
/// invariant has them.
std::set<syntax::MethodId> foreign_methods(const syntax::Program& program, const JavaNames& names,
                                           const std::set<syntax::MethodId>& invariants);

}  // namespace heapsum::lower
