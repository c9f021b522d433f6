// SPDX-License-Identifier: Apache-2.0
// Reads the replies of helper/fuzzing/Fuzzer.java.
#pragma once

#include <heapsum/jvm/fuzzer.hpp>

namespace heapsum::jvm {

Fuzzed read_fuzzed(const std::string& reply);

}  // namespace heapsum::jvm
