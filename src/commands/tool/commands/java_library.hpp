// SPDX-License-Identifier: Apache-2.0
// heapsum java-library FOLDER
#pragma once

#include <heapsum/arguments/arguments.hpp>

namespace heapsum::cli {

/// The exit code.
int run_java_library(const options::JavaLibrary& options);

}  // namespace heapsum::cli
