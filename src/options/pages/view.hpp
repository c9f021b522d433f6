// SPDX-License-Identifier: Apache-2.0
// The options of `heapsum view`.
#pragma once

#include "../check.hpp"

namespace heapsum::options {

void add_view(CLI::App& view, View& into, CheckFlags& flags);

}  // namespace heapsum::options
