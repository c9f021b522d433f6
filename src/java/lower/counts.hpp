// SPDX-License-Identifier: Apache-2.0
// Feeds heapsum/lower/counts.hpp.
#pragma once

#include "program/methods.hpp"

namespace heapsum::lower {

/// `overlay` tells apart generated classes of one name.
void count_body(const Job& job, bool is_stored, const std::string& overlay);

}  // namespace heapsum::lower
