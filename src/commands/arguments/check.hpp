// SPDX-License-Identifier: Apache-2.0
// The options of `heapsum check`.
#pragma once

#include "shared.hpp"

namespace heapsum::options {

/// Adds the options that check and view share. `flags.format` is the default format.
void add_checking(CLI::App& check, Check& into, CheckFlags& flags);

}  // namespace heapsum::options
