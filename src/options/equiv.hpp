// SPDX-License-Identifier: Apache-2.0
// The options of `heapsum equiv`.
#pragma once

#include "common.hpp"

namespace heapsum::options {

void add_equiv(CLI::App& command, Equiv& into);

}  // namespace heapsum::options
