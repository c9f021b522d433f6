// SPDX-License-Identifier: Apache-2.0
// Feeds heapsum/lower/counts.hpp.
#pragma once

#include "program/methods.hpp"

namespace heapsum::lower {

void count_body(const Job& job, bool is_stored);

}  // namespace heapsum::lower
