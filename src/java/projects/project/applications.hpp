// SPDX-License-Identifier: Apache-2.0
// Spring Boot jars and wars. They keep their classes and libraries where neither javac nor a JVM looks for them.
#pragma once

#include <string>
#include <string_view>

#include "layout.hpp"

namespace heapsum::programs {

/// The entry of an archive is below BOOT-INF or WEB-INF.
bool is_of_application(std::string_view entry);

/// Unpacks the applications of the layout below the folder, and adds their classes and libraries. Returns an error that is
/// ready to print, or nothing.
std::string unpack_applications(const std::string& folder, Layout& into);

}  // namespace heapsum::programs
