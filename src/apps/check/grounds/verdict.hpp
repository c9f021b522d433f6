// SPDX-License-Identifier: Apache-2.0
// The verdicts of `check`. Each method of the target, and each part that could not be read, is an obligation. The analyses
// record defects and coverage, and only these functions turn them into a verdict. An obligation that nothing touched is open.
#pragma once

#include <vector>

#include "../method.hpp"

namespace heapsum::check {

report::Verdict verdict_of(const CheckedMethod& obligation);
report::Verdict verdict_of(const std::vector<CheckedMethod>& obligations);
/// Returns the rows of a report, with their verdicts.
std::vector<report::MethodCheck> methods_of(const std::vector<CheckedMethod>& obligations);

CheckedMethod open_obligation(std::string entry, std::string why);
/// An obligation covers no more than a premise of it does. The reason is added unless the premise is safe.
void rest_on(report::Verdict premise, std::string reason, CheckedMethod& obligation);

}  // namespace heapsum::check
