// SPDX-License-Identifier: Apache-2.0
// Cache keys: hashes of everything that the output of javac depends on. An empty key means "do not cache".
#pragma once

#include <string>
#include <string_view>

#include <heapsum/jvm/javac.hpp>

namespace heapsum::jvm {

/// The key of something that depends on the JDK and on `subject` alone.
std::string jdk_key(const std::string& home, std::string_view subject);

/// Covers the JDK, the options, the sources, and each source, class file and jar that javac could find through the class
/// path. The folders that these lie in do not count. The key is empty where the class path is too large to hash.
std::string compilation_key(const Compilation& what);

}  // namespace heapsum::jvm
