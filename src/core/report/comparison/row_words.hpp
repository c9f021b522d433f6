// SPDX-License-Identifier: Apache-2.0
// Phrases that the tables of a comparison share.
#pragma once

#include <string>
#include <vector>

#include <heapsum/report/comparison.hpp>

namespace heapsum::report {

/// Says why the row did not finish; empty if it did.
std::string remark(const ComparisonRow& row);
/// "0.0120 (0.0118-0.0131)"
std::string spread_text(const RepeatedTime& time);
/// Lists the bounds, assumptions and limits other than k and the scope.
std::string limits_of_rows(const Comparison& c);
/// Returns the policy of the row, the shared options, and then those of its column: "summary --unwind 9 --sets listed".
std::string configuration_of(const Comparison& c, const ComparisonRow& row);
/// Returns a line for the shared options, if any were given, and one that defines each column.
std::vector<std::string> configuration_notes(const Comparison& c);
/// Says at which k a bound on the heap has applied to lazier or lazier# beside another policy; empty if at none. One note
/// serves all programs. In flow_differences.cpp.
std::string note_on_coverage(Comparisons all);

}  // namespace heapsum::report
