// SPDX-License-Identifier: Apache-2.0
// Some classes of the JDK have only one object with their empty value, such as Optional.empty(). A replay must use that object.
#pragma once

#include <optional>
#include <string_view>

#include <heapsum/java/scenario.hpp>

namespace heapsum::java {

/// Returns the static field of the object's class that holds it, if it is such a value.
std::optional<std::string_view> empty_constant(const Object& object);

}  // namespace heapsum::java
