// SPDX-License-Identifier: Apache-2.0
// The copy of a generated file that is about to lose something.
#pragma once

#include <string>

namespace heapsum {

/// Copies the file to FILE.old, or to the next free such name, and warns: "FILE `why`; it is kept as ...". Throws a WriteFailure.
void keep_beside(const std::string& file, const std::string& why);

}  // namespace heapsum
