// SPDX-License-Identifier: Apache-2.0
// The baseline that check and scan write.
#pragma once

#include <heapsum/arguments/arguments.hpp>

#include <heapsum/cli/outputs.hpp>

namespace heapsum::cli {

/// Opens the file of --write-baseline, which may be that of --baseline.
Result<OutputPtr, std::string> open_new_baseline(const options::Labels& labels);

}  // namespace heapsum::cli
