// SPDX-License-Identifier: Apache-2.0
// One test, as the lines of a method: the input, the call, and what is asserted.
#pragma once

#include <string>
#include <vector>

#include <heapsum/apps/testgen/testgen.hpp>

#include "java_scene.hpp"

namespace heapsum::testgen {

/// Or why the test cannot be written.
Result<std::vector<std::string>, std::string> test_lines(JavaScene& scene,
                                                         const programs::Target& target,
                                                         const Test& test,
                                                         const Settings& settings);

}  // namespace heapsum::testgen
