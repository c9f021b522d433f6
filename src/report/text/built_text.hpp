// SPDX-License-Identifier: Apache-2.0
// The verdicts of `check --inputs built`: one row for each class, and what it rests on.
#pragma once

#include <heapsum/report/built.hpp>

namespace heapsum::report {

void write_built_classes(const CheckFindings& findings, std::ostream& out);
void write_built_grounds(const CheckFindings& findings, std::ostream& out);

}  // namespace heapsum::report
