// SPDX-License-Identifier: Apache-2.0
// Loops of any number of iterations: induction proves the safe ones, and none of the wrong ones that look like them.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "corpora/stored_verdicts.hpp"
#include "java/java_tools.hpp"
#include "java/marked_defects.hpp"
#include "java/right_answers.hpp"
#include "json_schema.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::java_loops_test {
namespace {

nlohmann::json checked(const std::string& file, std::vector<std::string> options) {
  options.insert(options.begin(),
                 {"check", file, "--bounds", "fixed", "--timeout", "0", "--report", "json"});
  nlohmann::json report = nlohmann::json::parse(heapsum(options).out);
  EXPECT_EQ(JsonSchema("check.schema.json").complaint(report), "");
  return report;
}

class Loops : public ::testing::TestWithParam<std::string> {};

TEST_P(Loops, AreShownToBeSafeWhereTheyAre) {
  HS_NEEDS_JDK();
  const nlohmann::json report = checked(GetParam(), {});
  EXPECT_EQ(given_answers(report), right_answers(GetParam()));
  expect_stored_verdicts(GetParam(), report);
  for (const auto& [method, answer] : given_answers(checked(GetParam(), {"--induction", "off"})))
    EXPECT_NE(answer.verdict, "safe") << method;
}

INSTANTIATE_TEST_SUITE_P(Java, Loops, ::testing::ValuesIn(java_sources("proofs-tests/java/loops")),
                         name_of_file);

}  // namespace
}  // namespace heapsum::testing::java_loops_test
