// SPDX-License-Identifier: Apache-2.0
// The invariants that a walk asserts, and its calls for people.
#pragma once

#include <string>
#include <vector>

#include <heapsum/callers/api.hpp>
#include <heapsum/jvm/fuzzer.hpp>

namespace heapsum::check {

/// Returns the invariants that are about objects of the type. A name is "m" or "C.m". The method has no parameter, or is static
/// and takes the object.
std::vector<classfile::MethodPlace> invariants_of_type(callers::Api& api,
                                                       const std::vector<std::string>& names,
                                                       const std::string& type);

/// Returns "p/C.m(I)V".
std::string member_name(const classfile::MethodPlace& place);

/// Returns the statements as people can run them. Only the last call may throw.
std::vector<std::string> statements_of_walk(const jvm::Walk& walk);

}  // namespace heapsum::check
