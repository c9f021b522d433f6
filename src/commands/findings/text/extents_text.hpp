// SPDX-License-Identifier: Apache-2.0
// The table with which a report of --keeps ends.
#pragma once

#include <heapsum/findings/check.hpp>
#include <heapsum/report/statements.hpp>

namespace heapsum::report {

/// Returns a row for each method, and then what holds of the states that calls build. Without --keeps it returns nothing.
Statements table_of_extents(const CheckFindings& findings);

}  // namespace heapsum::report
