// SPDX-License-Identifier: Apache-2.0
// The options of heapsum scan.
#pragma once

#include "common.hpp"

namespace heapsum::options {

void add_scan(CLI::App& command, Scan& into);

}  // namespace heapsum::options
