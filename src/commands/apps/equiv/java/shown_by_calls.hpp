// SPDX-License-Identifier: Apache-2.0
// Joins the differences that calls show with those of the solver, so that forged fields appear only where no calls were found.
#pragma once

#include <map>
#include <vector>

#include "../rows.hpp"
#include "pooled.hpp"

namespace heapsum::equiv {

/// Puts the calls into the rows of their subjects, and applies Settings::needs_calls to all rows. Returns the tests of those calls.
std::vector<TestByCalls> show_by_calls(const Pooled& pooled, const Settings& settings,
                                       std::map<std::size_t, Row>& by_subject,
                                       std::vector<Row>& of_classes);

/// Returns the strings and integers in the counterexamples that set fields, where no calls show their row.
calls::Hints hints_in(const std::map<std::size_t, Row>& by_subject, const Pooled& pooled);

}  // namespace heapsum::equiv
