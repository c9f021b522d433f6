// SPDX-License-Identifier: Apache-2.0
// The files that reading a program may open, so that another machine can read it from a copy. The JDK is not among them.
#pragma once

#include <string>
#include <vector>

#include <heapsum/programs/wanted.hpp>

namespace heapsum::programs {

struct InputFiles {
  std::vector<std::string> files{};  // absolute, and lexically normal
  /// The user's class path, with the entries of class path files. Those files are not listed, because they name absolute paths.
  std::string class_path{};
};

InputFiles input_files(const Wanted& wanted);

/// Describes the JDK that the program is read with. Empty if the program is not Java.
std::string jdk_of(const Wanted& wanted);

}  // namespace heapsum::programs
