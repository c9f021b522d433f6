// SPDX-License-Identifier: Apache-2.0
// Kinds of programs that have had wrong answers; the right ones stand in the first line of each file.
#include <string>

#include <gtest/gtest.h>

#include "corpora/stored_verdicts.hpp"
#include "java/java_tests.hpp"
#include "java/marked_defects.hpp"
#include "java/right_answers.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::java_kinds_test {
namespace {

using Json = nlohmann::json;

// Twenty methods of a kind each: what fails is never safe, and nothing fails on an input that no caller makes (docs/java.md).
class Kinds : public ::testing::TestWithParam<std::string> {};

TEST_P(Kinds, HaveNoWrongVerdict) {
  HS_NEEDS_JDK();
  const Json report =
      Json::parse(heapsum({"check", GetParam(), "--max-work", "8000000", "--report", "json"}).out);
  expect_stored_verdicts(GetParam(), report);
  const Answers given = given_answers(report);
  const Answers right = right_answers(GetParam());
  EXPECT_EQ(right.size(), 20U);
  for (const auto& [method, answer] : right) {
    ASSERT_TRUE(given.contains(method)) << method;
    const std::string& verdict = given.at(method).verdict;
    EXPECT_TRUE(verdict == answer.verdict || verdict == "inconclusive") << method;
  }
}

INSTANTIATE_TEST_SUITE_P(Java, Kinds, ::testing::ValuesIn(java_sources("proofs-tests/java/kinds")),
                         name_of_file);

}  // namespace
}  // namespace heapsum::testing::java_kinds_test
