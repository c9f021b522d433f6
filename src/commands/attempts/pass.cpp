// SPDX-License-Identifier: Apache-2.0
#include <heapsum/attempts/pass.hpp>

#include <cstdio>
#include <cstdlib>

#include <fmt/format.h>

namespace heapsum::task {

bool Pass::runs() const {
  const char* left_out = std::getenv("HEAPSUM_WITHOUT");
  if (left_out == nullptr) return true;
  const bool does_run = name != left_out;
  fmt::print(stderr, "heapsum: HEAPSUM_WITHOUT: the pass {} {}\n", name,
             does_run ? "runs" : "is left out, so do not rely on this report");
  return does_run;
}

}  // namespace heapsum::task
