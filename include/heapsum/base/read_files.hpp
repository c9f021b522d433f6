// SPDX-License-Identifier: Apache-2.0
// The files that this process has read. An Output refuses to replace them, under any name. Any thread may call these.
#pragma once

#include <string>

namespace heapsum {

/// Does nothing unless it is a regular file.
void note_read(const std::string& file);
[[nodiscard]] bool was_read(const std::string& file);
/// Lets an Output replace a file that the command is meant to update.
void allow_update(const std::string& file);

}  // namespace heapsum
