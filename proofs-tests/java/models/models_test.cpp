// SPDX-License-Identifier: Apache-2.0
// The models of the JDK against a JVM (tools/models/judge_models.py), and the paths that they save.
#include <filesystem>
#include <string>

#include <gtest/gtest.h>

#include "java/java_tests.hpp"
#include "java/marked_defects.hpp"
#include "java/right_answers.hpp"

namespace heapsum::testing::models_test {
namespace {

class Probes : public ::testing::TestWithParam<std::string> {};

TEST_P(Probes, HaveTheOutcomesOfAJvm) {
  HS_NEEDS_JDK();
  const ToolRun run =
      shell("python3 -B tools/models/judge_models.py --binary heapsum --samples 1 " +
            std::filesystem::path(GetParam()).stem().string());
  EXPECT_EQ(run.exit_code, 0) << run.out << run.err;
}

INSTANTIATE_TEST_SUITE_P(Models, Probes,
                         ::testing::ValuesIn(java_sources("proofs-tests/java/models/probes")),
                         name_of_file);

TEST(Models, ASetOfSymbolicIntegersHasOnePathUnlessTheLibraryIsRaw) {
  HS_NEEDS_JDK();
  const std::string source = R"(class T { static int m(int a, int b) {
    var seen = new java.util.HashSet<Integer>(); seen.add(a); seen.add(b); return 2 / seen.size(); } })";
  EXPECT_EQ(checked_java(source, {"--entry", "m"})["methods"][0]["paths"]["complete"], 1);
  EXPECT_GT(
      checked_java(source, {"--entry", "m", "--raw-library"})["methods"][0]["paths"]["complete"],
      1);
}

TEST(Models, NoVerdictRestsOnTheOrderOfAHashTable) {
  HS_NEEDS_JDK();
  const ToolRun run = heapsum({"check", "proofs-tests/java/models/Orders.java", "--unwind", "8",
                               "--timeout", "0", "--replay", "off", "--format", "json"});
  const auto found = nlohmann::json::parse(run.out);
  std::size_t resting = 0;
  for (const auto& method : found.at("methods")) {
    const std::string name = method["entry"];
    const char* unless_safe = name.ends_with("Fails") ? "violation" : "inconclusive";
    EXPECT_EQ(method["verdict"], name.ends_with("Safe") ? "safe" : unless_safe) << method;
    if (name.ends_with("Rests")) ++resting;
  }
  EXPECT_EQ(found["unconfirmed"].size(), resting);
  for (const auto& defect : found["unconfirmed"])
    EXPECT_NE(defect["because"].dump().find("iteration order"), std::string::npos) << defect;
}

TEST(Models, VersionsAreEquivalentOnlyIfTheyAgreeInEveryOrder) {
  HS_NEEDS_JDK();
  const auto source = [](const std::string& result) {
    return "class T { static int m() { var s = new java.util.HashSet<Integer>(); s.add(1); "
           "s.add(2); return " +
           result + "; } }";
  };
  const auto exit_code = [&](const std::string& result) {
    const ScratchFolder before, after;
    return heapsum({"equiv", before.write("T.java", source("s.iterator().next()")),
                    after.write("T.java", source(result))})
        .exit_code;
  };
  EXPECT_EQ(exit_code("(Integer) s.toArray()[0]"), 0);
  EXPECT_EQ(exit_code("1"), 5);
  EXPECT_EQ(exit_code("2"), 10);
}

TEST(Models, AnInferredContractHasTheOrderOfAJvm) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const ToolRun run = heapsum({"contract", folder.write("T.java", R"(class T { static int m() {
    var s = new java.util.HashSet<Integer>(); s.add(2); s.add(1); return s.iterator().next(); } })")});
  EXPECT_NE(run.out.find("\\result == 1"), std::string::npos) << run.out << run.err;
}

}  // namespace
}  // namespace heapsum::testing::models_test
