// SPDX-License-Identifier: Apache-2.0
// Chooses the numbers of an example. If all were 0, a write that copies one of them would not show.
#pragma once

#include <heapsum/report/front_end.hpp>
#include <heapsum/semantics/config.hpp>
#include <heapsum/solver/chain.hpp>

namespace heapsum::task {

/// Narrows the path of a state with one shape, so that its integers differ wherever it allows, and are 10, 20, 30 and so on if
/// they can be. Fields that the path has not read get such numbers too. The result depends on the state alone.
semantics::Config with_distinct_numbers(const report::FrontEnd& source, guard::Terms& terms,
                                        semantics::Config shape, const solver::Limits& limits);

}  // namespace heapsum::task
