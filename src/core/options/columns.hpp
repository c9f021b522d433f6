// SPDX-License-Identifier: Apache-2.0
// The configurations that `compare` measures: --column, and the record of the options behind each figure.
#pragma once

#include <heapsum/options/common.hpp>

namespace heapsum::options {

void add_columns(CLI::App& command);
/// Reads the columns. Each starts from the shared settings, so all other options must have been read.
void settle_columns(const CLI::App& command, Compare& into);

}  // namespace heapsum::options
