// SPDX-License-Identifier: Apache-2.0
// Names that tell apart the tests of one method with one outcome: `pop_returns3`, `add_returns_withNull`, `size_returns_afterAdd`.
#pragma once

#include <string>
#include <vector>

#include "call_tests.hpp"

namespace heapsum::testgen {

/// Returns the suffixes that describe the case of a test, the most telling first. One that does not apply is empty.
std::vector<std::string> suffixes_of(const calls::Sequence& sequence, const jvm::TestRun& run);
/// Adds suffixes to the names that several tests have, as far as they tell those tests apart.
void name_cases(std::vector<CallTest>& tests);

}  // namespace heapsum::testgen
