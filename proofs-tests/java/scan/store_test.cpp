// SPDX-License-Identifier: Apache-2.0
// The program store, from which the drivers of a scan are linked.
#include <algorithm>
#include <regex>
#include <set>
#include <string>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "java/java_tests.hpp"

namespace heapsum::testing::store_test {
namespace {

using nlohmann::json;

constexpr const char* kLinked = "proofs-tests/java/scan/linked/Linked.java";

ToolRun scan(const std::string& options) {
  return shell(std::string("heapsum scan --max-work 40000000 --format json ") + kLinked + " " +
               options);
}

json findings(const std::string& options) { return json::parse(scan(options).out)["findings"]; }

TEST(ProgramStore, CodeThatIsLinkedLateBehavesAsOnAJvm) {
  HS_NEEDS_JDK();
  std::set<int> expected;
  int number = 0;
  for (const std::string& line : lines_of(content(root() / kLinked))) {
    ++number;
    if (line.ends_with("// bug")) expected.insert(number);
  }
  std::set<int> found;
  const json all = findings("");
  for (const json& f : all)
    if (f["label"] == "bug") found.insert(f["where"]["line"].get<int>());
  EXPECT_EQ(found, expected);
  EXPECT_EQ(all.dump().find("new String("), std::string::npos) << all;
}

TEST(ProgramStore, LowersNoBodyTwiceForAllThreadsAndRounds) {
  HS_NEEDS_JDK();
  const ToolRun run = scan("--stats -j 4 --replay off");
  std::smatch counts;
  ASSERT_TRUE(
      std::regex_search(run.err, counts, std::regex(R"(into the store: (\d+) \((\d+) distinct)")))
      << run.err;
  EXPECT_EQ(counts.str(1), counts.str(2));
}

ToolRun check(const std::string& options) {
  return shell(
      "heapsum check proofs-tests/java/scan/relinked/Relinked.java --bounds fixed --replay off "
      "--format json " +
      options);
}

TEST(ProgramStore, LowersNoBodyTwiceForAllMethodsOfACheck) {
  HS_NEEDS_JDK();
  const ToolRun run = check("--stats -j 4");
  std::smatch counts;
  ASSERT_TRUE(
      std::regex_search(run.err, counts, std::regex(R"(symbolic inputs: (\d+) \((\d+) distinct)")))
      << run.err;
  EXPECT_EQ(counts.str(1), counts.str(2));
}

TEST(ProgramStore, ASharedBodyGetsTheNamesAndInitializersOfEachProgram) {
  HS_NEEDS_JDK();
  const json report = json::parse(check("-j 1").out);
  std::set<std::string> failing;
  for (const json& method : report.at("methods")) {
    EXPECT_NE(method.at("verdict"), "inconclusive") << method;
    if (method.at("verdict") == "violation") failing.insert(method.at("entry").get<std::string>());
  }
  EXPECT_EQ(failing, (std::set<std::string>{"Other.wrong"}));
}

TEST(ProgramStore, AFindingDoesNotDependOnWhatWasLoweredBefore) {
  HS_NEEDS_JDK();
  const json all = findings("--replay off -j 1");
  EXPECT_EQ(findings("--replay off -j 4"), all);
  const json alone = findings("--replay off --include Linked.right");
  ASSERT_EQ(alone.size(), 1U);
  EXPECT_EQ(std::count(all.begin(), all.end(), alone[0]), 1) << alone << all;
}

}  // namespace
}  // namespace heapsum::testing::store_test
