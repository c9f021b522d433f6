// SPDX-License-Identifier: Apache-2.0
// Lowers the verified bytecode of one method.
#pragma once

#include <optional>

#include "body/method_code.hpp"
#include "body/relocatable.hpp"

namespace heapsum::lower {

/// Returns nothing if the deadline passes.
std::optional<RelocatableBody> relocatable_body(const MethodCode& method);

}  // namespace heapsum::lower
