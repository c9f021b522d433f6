// SPDX-License-Identifier: Apache-2.0
// The link between the assertions of a lowered program and the clauses of JML that they check.
#pragma once

#include <vector>

#include <heapsum/programs/target.hpp>

namespace heapsum::programs {

/// Tells each assertion at the line of a clause what it is about.
void set_duties(syntax::Program& program, const std::vector<ClausePlace>& clauses);

}  // namespace heapsum::programs
