// SPDX-License-Identifier: Apache-2.0
// Holds a check of Java to the obligations that the code has, whichever entries and inputs were chosen.
#pragma once

#include <vector>

#include "method.hpp"
#include "targets/supply.hpp"

namespace heapsum::check {

/// Unless the run fails anyway, adds a gap for each obligation that neither evidence nor a trusted fact covers. The tables are
/// those of the supply's methods. A method that was not checked gets a further one.
void audit(Supply& supply, const programs::TargetList& all, std::vector<verdict::Table>& tables);

/// A function is an entry unless all its uses are known. If no flow to a caller is known either, its counterexample may have
/// arguments that it never gets. Such a failure is a gap, unless calls reach it.
void doubt_unreachable_entries(const Supply& supply, std::vector<CheckedMethod>& checked);

}  // namespace heapsum::check
