// SPDX-License-Identifier: Apache-2.0
// How the tests of the proof for trees of every size run `check`.
#pragma once

#include <regex>
#include <string>

#include <gtest/gtest.h>

#include "../unfolding/programs.hpp"

namespace heapsum::testing::any_size {

using unfolding::Words;

/// `--unwind 0` cuts the search at once, so only a proof gives exit code 0.
inline ToolRun by_proof_alone(const std::string& file, const std::string& entry,
                              const std::string& invariant = "valid", Words more = {}) {
  more.insert(more.begin(), {"check", file, "--entry", entry, "--assume-method", invariant,
                             "--keeps", "--invariant", "unfold", "--k", "none", "--unwind", "0",
                             "--second-opinion", "off", "--timeout", "0", "-j", "1"});
  return heapsum(more);
}

/// The method passes, or has a proof that leaves nothing open but the depth of its recursion.
inline bool passes_but_for_depth(const ToolRun& run) {
  const std::regex other_reason(
      "\n  - (?!its recursion may grow|not counted|not covered|contents:|it is not proved for "
      "objects of a "
      "subclass)");
  return run.exit_code == 0 || (run.exit_code == 5 && says(run, "its recursion may grow") &&
                                !std::regex_search(run.out, other_reason));
}

inline ::testing::AssertionResult is_proved(const ToolRun& run) {
  if (run.exit_code == 0 &&
      std::regex_search(run.out, std::regex(R"(\+ proved for (trees|lists) of every size)")))
    return ::testing::AssertionSuccess();
  return ::testing::AssertionFailure() << "exit " << run.exit_code << "\n" << run.out << run.err;
}

/// The reason may be wrapped, so this looks for it among single spaces.
inline ::testing::AssertionResult stays_open(const ToolRun& run, const std::string& reason) {
  std::string text;
  for (const char c : run.out)
    if (const bool is_space = c == ' ' || c == '\n'; !is_space || !text.ends_with(' '))
      text += is_space ? ' ' : c;
  if (run.exit_code == 5 &&
      text.find(reason, text.find("not proved for every size: ")) != std::string::npos)
    return ::testing::AssertionSuccess();
  return ::testing::AssertionFailure() << "exit " << run.exit_code << "\n" << run.out << run.err;
}

}  // namespace heapsum::testing::any_size
