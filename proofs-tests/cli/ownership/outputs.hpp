// SPDX-License-Identifier: Apache-2.0
// Compares the output of `check` with words that a line break or the padding of a column may separate.
#pragma once

#include <regex>
#include <string>

#include "../reading/folder.hpp"

namespace heapsum::testing {

inline ::testing::AssertionResult gives(ToolRun run, int exit_code, const std::string& words) {
  run.out = std::regex_replace(run.out, std::regex(R"(\s+)"), " ");
  return ends(run, exit_code, words);
}

}  // namespace heapsum::testing
