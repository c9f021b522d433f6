// SPDX-License-Identifier: Apache-2.0
// The size of the largest Javalite file. The reader refuses more, so code that generates Javalite has to keep to it.
#pragma once

#include <cstddef>

namespace heapsum::syntax {

constexpr std::size_t kMaxTextBytes = std::size_t{64} << 20U;

}  // namespace heapsum::syntax
