// SPDX-License-Identifier: Apache-2.0
// The invariant that --keeps takes if no --assume-method names one.
#pragma once

#include <string>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/programs/wanted.hpp>

namespace heapsum::programs {

/// Returns "C.m" for the one checker of each source file. The error lists the candidates if a file has several, or if none has any.
Result<std::vector<std::string>, std::string> found_checkers(const Wanted& wanted,
                                                             const std::string& of_class,
                                                             double timeout_seconds);

class Project;

/// Returns the error for an invariant of --keeps that has no result and cannot fail; otherwise an empty string.
std::string idle_checker(const Project& project);

/// Returns the error for an invariant whose class has no method to start in; otherwise an empty string.
std::string checker_without_entry(const Project& project, const std::string& invariant);

}  // namespace heapsum::programs
