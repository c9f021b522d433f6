// SPDX-License-Identifier: Apache-2.0
// Holds a check of Java to the obligations that the code has, whichever entries and inputs were chosen.
#pragma once

#include <vector>

#include "attempt/checked_method.hpp"
#include "targets/supply.hpp"

namespace heapsum::check {

/// Unless the run fails anyway, adds a gap for each obligation that neither evidence nor a trusted fact covers. The tables are
/// those of the supply's methods. A method that was not checked gets a further one.
void audit(Supply& supply, const programs::TargetList& all, std::vector<verdict::Table>& tables);

}  // namespace heapsum::check
