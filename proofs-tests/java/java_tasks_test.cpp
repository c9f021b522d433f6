// SPDX-License-Identifier: Apache-2.0
// Methods whose right answers stand in the first line of their file: tasks in the manner of those of verification competitions, whose
// unknowns come from calls; and methods about texts.
#include <algorithm>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "corpora/stored_verdicts.hpp"
#include "java/java_tests.hpp"
#include "java/marked_defects.hpp"
#include "java/right_answers.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::java_tasks_test {
namespace {

using Json = nlohmann::json;

/// How many methods of the file have a verdict, none of them wrong; defects are at lines that do fail.
int decided(const std::string& file, std::vector<std::string> options) {
  options.insert(options.begin(), {"check", file, "--report", "json"});
  const ToolRun run = heapsum(options);
  const Answers answers = given_answers(Json::parse(run.out)), right = right_answers(file);
  expect_stored_verdicts(file, Json::parse(run.out));
  int count = 0;
  for (const auto& [method, answer] : right) {
    EXPECT_TRUE(answers.contains(method)) << method;
    if (!answers.contains(method)) continue;
    const Answer& given = answers.at(method);
    if (given.verdict != "inconclusive") {
      EXPECT_EQ(given.verdict, answer.verdict) << method;
      ++count;
    }
    EXPECT_TRUE(std::ranges::includes(answer.lines, given.lines)) << method << run.out;
  }
  return count;
}

class Tasks : public ::testing::TestWithParam<std::string> {};

TEST_P(Tasks, HaveNoWrongVerdict) {
  HS_NEEDS_JDK();
  EXPECT_EQ(right_answers(GetParam()).size(), 8U);
  EXPECT_GE(decided(GetParam(), {"--bounds", "auto", "--max-work", "12000000"}), 2);
}

// Fifty methods of texts. What fails does so for some text of at most five characters, as an enumeration of them has shown; a
// text of any length is beyond the bounds, so that few are safe.
class Strings : public ::testing::TestWithParam<std::string> {};

TEST_P(Strings, HaveNoWrongVerdict) {
  HS_NEEDS_JDK();
  EXPECT_GE(right_answers(GetParam()).size(), 10U);
  EXPECT_GE(decided(GetParam(), {"--max-work", "12000000"}), 3);
}

INSTANTIATE_TEST_SUITE_P(Java, Tasks, ::testing::ValuesIn(java_sources("proofs-tests/java/tasks")),
                         name_of_file);

INSTANTIATE_TEST_SUITE_P(Java, Strings,
                         ::testing::ValuesIn(java_sources("proofs-tests/java/strings")),
                         name_of_file);

}  // namespace
}  // namespace heapsum::testing::java_tasks_test
