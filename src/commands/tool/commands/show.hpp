// SPDX-License-Identifier: Apache-2.0
// heapsum show CLASS
#pragma once

#include <heapsum/arguments/arguments.hpp>

namespace heapsum::cli {

/// The exit code.
int run_show(const options::Show& options);

}  // namespace heapsum::cli
