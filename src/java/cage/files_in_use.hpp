// SPDX-License-Identifier: Apache-2.0
// Counts the files that take up a sandboxed program's quota.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace heapsum::cage {

/// Counts the entries below the folder, and the deleted files that the thread's process still has open or mapped.
/// Returns nothing if some cannot be seen.
std::optional<std::size_t> files_in_use(const std::string& folder, std::uint32_t thread);

}  // namespace heapsum::cage
