// SPDX-License-Identifier: Apache-2.0
// The input that says whether hash tables have another order than this JDK's (models/texts/util.txt).
#pragma once

#include <string_view>

namespace heapsum::lower {

/// Its name among the static fields of a program.
inline constexpr std::string_view kOrderInput = "HeapsumOrder.other-order";

}  // namespace heapsum::lower
