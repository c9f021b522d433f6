// SPDX-License-Identifier: Apache-2.0
// A run for a few methods, or one that was stopped, replaces files that may have the tests of others.
#pragma once

#include <set>
#include <string>
#include <vector>

#include <heapsum/base/generated_files.hpp>

namespace heapsum::testgen {

/// Copies each file at these paths that tests a method for which none of the new files has a test, and warns. Throws a WriteFailure.
/// The tests of overloads have one name. So it also copies a file that loses any test of a name in `partly_tested`.
void keep_earlier_tests(const std::vector<GeneratedFile>& files,
                        const std::set<std::string>& partly_tested = {});

}  // namespace heapsum::testgen
