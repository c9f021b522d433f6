// SPDX-License-Identifier: Apache-2.0
// The mark of the entries that closed_condition adds to the tests. Checkpoints and JSON store a defect's condition as one list.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace heapsum::report {

/// It begins each entry that explains a short name or an `@`. They follow the tests.
inline constexpr std::string_view kLegendMark = "where: ";

/// Returns a closed condition without the tests that mention one of the access paths, directly or through a short name.
/// Its legend has only what the other tests need.
std::vector<std::string> without_fields(std::vector<std::string> condition,
                                        std::vector<std::string> fields);

}  // namespace heapsum::report
