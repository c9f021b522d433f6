// SPDX-License-Identifier: Apache-2.0
// The defects that the text and the page of `check` fold into one line for each method.
#pragma once

#include <string>

#include <heapsum/findings/check.hpp>

namespace heapsum::report {

/// Returns the method whose search of states ran the defect's line without a failure; null if the defect has to be listed.
const MethodCheck* folded_under(const CheckFindings& findings, const Defect& defect);
/// Says how many defects are folded, how far the search went, and what it left out. Empty if none is folded.
std::string folded_line(const CheckFindings& findings, const MethodCheck& method);

}  // namespace heapsum::report
