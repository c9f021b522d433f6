// SPDX-License-Identifier: Apache-2.0
// The settings of glibc's malloc. They belong to the process, so the library leaves them alone.
#pragma once

namespace heapsum::cli {

/// Call this before the first thread starts.
void tune_allocator();

}  // namespace heapsum::cli
