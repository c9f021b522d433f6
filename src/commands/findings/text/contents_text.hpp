// SPDX-License-Identifier: Apache-2.0
// The lines of a report about the contents of containers.
#pragma once

#include <heapsum/findings/check.hpp>
#include <heapsum/report/statements.hpp>

namespace heapsum::report {

bool has_contents(const CheckFindings& findings);

/// Returns the line below a method, if it has one. A statement is never broken, so that a search finds all of it.
Statements lines_of(const ContentsClaim& claim);

/// Returns the gaps of the classes, and the line that stands before the verdict.
Statements summary_of_contents(const CheckFindings& findings);

}  // namespace heapsum::report
