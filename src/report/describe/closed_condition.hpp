// SPDX-License-Identifier: Apache-2.0
// The mark of the entries that closed_condition adds to the tests. Checkpoints and JSON store a defect's condition as one list.
#pragma once

#include <string_view>

namespace heapsum::report {

/// It begins each entry that explains a short name or an `@`. They follow the tests.
inline constexpr std::string_view kLegendMark = "where: ";

}  // namespace heapsum::report
