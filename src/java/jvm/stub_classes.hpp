// SPDX-License-Identifier: Apache-2.0
// The class files of a stub for a replay. Each of its methods returns the next value of a list of its own.
#pragma once

#include <map>
#include <string>

#include <heapsum/lower/lower.hpp>

namespace heapsum::jvm {

/// Returns the bytes of the stub and of its lists, by internal name.
std::map<std::string, std::string> stub_classes(const lower::JavaNames::Stub& stub);

}  // namespace heapsum::jvm
