// SPDX-License-Identifier: Apache-2.0
// The replay helper: the Java program of helper/, compiled once for each JDK and kept in the cache.
#pragma once

#include <string>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/cage/run.hpp>

#include "cache/bundle.hpp"

namespace heapsum::jvm {

struct Helper {
  Bundle classes;
  std::vector<std::string> options;  // for the JVM that runs it
};

/// Loads the helper from the cache, or compiles it, once in a process. Fails with the reason.
Result<Helper, std::string> helper_for(const std::string& home, const cage::Patience& patience);

}  // namespace heapsum::jvm
