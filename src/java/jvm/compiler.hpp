// SPDX-License-Identifier: Apache-2.0
// The command line of javac, and the archive of its own classes that shortens its start (class data sharing).
#pragma once

#include <string>
#include <vector>

#include <heapsum/jvm/javac.hpp>

namespace heapsum::jvm {

/// `for_jvm` are options of the JVM that javac runs in.
cage::Command javac_command(const Compilation& what, const std::vector<std::string>& for_jvm);

/// The archive is the one file of its cache entry. The entry is empty for a JDK that cannot write archives.
inline constexpr const char* kJavacArchive = "javac.jsa";

}  // namespace heapsum::jvm
