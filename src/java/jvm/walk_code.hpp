// SPDX-License-Identifier: Apache-2.0
// Reads the terms of a walk, as helper/walks/Term.java writes them.
#pragma once

#include <string>

#include <heapsum/callers/calls.hpp>

namespace heapsum::jvm {

/// `ends` has a letter for each statement: T if it returns true, X if it throws, and R otherwise.
callers::Calls calls_of_walk(std::string code, const std::string& ends);

}  // namespace heapsum::jvm
