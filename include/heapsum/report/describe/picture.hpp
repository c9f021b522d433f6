// SPDX-License-Identifier: Apache-2.0
// The heap at the end of a path.
#pragma once

#include <heapsum/report/findings.hpp>

#include <heapsum/report/describe/naming.hpp>

namespace heapsum::report {

/// True if the path returned from a method that is not void. The last root of its picture is then the result.
bool has_result(const Naming& naming, const semantics::Config& ended);
HeapPicture picture(const syntax::Program& program, const Naming& naming,
                    const semantics::Config& ended);
/// "null", "this.head if a | null if b".
std::string in_one_line(const std::vector<Case>& cases);

}  // namespace heapsum::report
