// SPDX-License-Identifier: Apache-2.0
// --checkpoint, --resume and --stats, for the commands whose work is divided into units.
#pragma once

#include <heapsum/options/common.hpp>

namespace heapsum::options {

void add_job(CLI::App& command, Job& into);
/// Completes the options once the command is parsed.
void settle_job(const CLI::App& command, Job& job);

}  // namespace heapsum::options
