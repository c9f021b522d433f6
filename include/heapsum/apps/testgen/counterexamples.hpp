// SPDX-License-Identifier: Apache-2.0
// Tests of the counterexamples that a check has found. Nothing is explored, and no JVM runs.
#pragma once

#include <vector>

#include <heapsum/findings/on_page.hpp>
#include <heapsum/projects/targets.hpp>

namespace heapsum::testgen {

/// Returns the files of the tests, and then the code that they need. The defects are those of a check of these targets.
/// A defect has no test if its run does not end, or if no test can observe it.
std::vector<report::PageTest> tests_of_counterexamples(const programs::Targets& targets,
                                                       const std::vector<report::Defect>& defects);

}  // namespace heapsum::testgen
