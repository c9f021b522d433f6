// SPDX-License-Identifier: Apache-2.0
// Chooses the JUnit that runs generated tests. The parts of two versions refuse each other, so all come from one place.
#pragma once

#include <string>

#include <heapsum/apps/testgen/testgen.hpp>

namespace heapsum::testgen {

/// Returns the class path of the program if that has all of JUnit, and otherwise one in which the system's JUnit replaces its own.
Result<std::string, std::string> class_path_with_junit(const std::string& of_program,
                                                       JUnit version);

}  // namespace heapsum::testgen
