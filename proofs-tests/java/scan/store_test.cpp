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

TEST(ProgramStore, ADriverDoesNotAssumeThatElementsFitTheirTypeArgument) {
  HS_NEEDS_JDK();
  const ScratchFile file(R"(class Mixed {
      public static int count(int n) {
        java.util.List<String> all = new java.util.ArrayList<>();
        if (n == 12345) ((java.util.List) all).add(n);
        return all.toArray(new String[0]).length;
      } })",
                         ".java");
  const ToolRun run =
      heapsum({"scan", file.name(), "--search", "symbolic", "--max-work", "4000000"});
  EXPECT_EQ(run.exit_code, 10) << run.out << run.err;
  EXPECT_NE(run.out.find("Mixed.count(12345);"), std::string::npos) << run.out;
}

/// `kinds` is the number of counters that --stats has to print.
void expect_lowered_once(const ToolRun& run, int kinds) {
  const std::regex counter(R"(bodies lowered [a-z ]+: (\d+) \((\d+) distinct)");
  int seen = 0;
  for (std::sregex_iterator at(run.err.begin(), run.err.end(), counter), end; at != end; ++at) {
    EXPECT_EQ(at->str(1), at->str(2)) << run.err;
    ++seen;
  }
  EXPECT_EQ(seen, kinds) << run.err;
}

TEST(ProgramStore, LowersNoBodyTwiceForAllThreadsAndRounds) {
  HS_NEEDS_JDK();
  expect_lowered_once(scan("--stats -j 4 --replay off"), 3);
}

TEST(ProgramStore, LowersNoBodyTwiceWithAndWithoutContracts) {
  HS_NEEDS_JDK();
  expect_lowered_once(shell("heapsum check examples/specifications/Seats.java --k 1 --unwind 2 "
                            "--modular --replay off --max-work 200000 --stats"),
                      1);
}

TEST(ProgramStore, LowersNoBodyTwiceForAllPairsOfEquiv) {
  HS_NEEDS_JDK();
  const ToolRun run = shell(
      "heapsum equiv proofs-tests/java/scan/paired/before/Paired.java "
      "proofs-tests/java/scan/paired/after/Paired.java --replay off --stats -j 2");
  EXPECT_NE(run.out.find("Paired.low"), std::string::npos) << run.out;
  EXPECT_NE(run.out.find("Paired.high"), std::string::npos) << run.out;
  expect_lowered_once(run, 1);
}

ToolRun check(const std::string& options) {
  return shell(
      "heapsum check proofs-tests/java/scan/relinked/Relinked.java --bounds fixed --replay off "
      "--format json " +
      options);
}

TEST(ProgramStore, LowersNoBodyTwiceForAllMethodsOfACheck) {
  HS_NEEDS_JDK();
  expect_lowered_once(check("--stats -j 4 --induction off"), 1);  // the prover has other models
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
