// SPDX-License-Identifier: Apache-2.0
// Estimated path counts as the tables of a comparison show them. Each function returns "" for a row without an estimate.
#pragma once

#include <string>

#include <heapsum/report/comparison.hpp>

namespace heapsum::report {

inline constexpr const char* kEstimateNote =
    "≈ marks an estimate from sampled paths. A rare branch can make it and its error far too low.";

/// "≈130 000", "≈6.1e15" or "≥148"
std::string estimate_text(const Comparison& c, const ComparisonRow& row);
/// Returns the estimate as a multiple of the summary's paths, in the same form.
std::string estimated_ratio_text(const Comparison& c, const ComparisonRow& row);
/// "7 %"
std::string estimate_error_text(const Comparison& c, const ComparisonRow& row);

}  // namespace heapsum::report
