// SPDX-License-Identifier: Apache-2.0
// Each model against the JDK: its method table by reflection, and seeded sequences of calls on a JVM.
#include <cstddef>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "java/java_tests.hpp"

namespace heapsum::testing::against_the_jdk_test {
namespace {

const std::string kSequences = "proofs-tests/java/models/sequences";
const std::string kAbstractTests = "proofs-tests/java/models/abstract";
const std::string kAbstractModels = "src/java/models/abstract/heapsum/models";

/// The subjects list the methods of this version, and the seeded faults are found with its methods.
#define HS_NEEDS_JDK_17() \
  HS_NEEDS_JDK();         \
  if (!says(shell("javac -version"), "javac 17")) GTEST_SKIP() << "javac is not of Java 17"

/// Compiles the sources into the folder, and runs a JVM on it.
ToolRun compiled_and_run(const std::string& sources, const ScratchFolder& folder,
                         const std::string& arguments) {
  return shell(jdk_tool("javac") + " --release 17 -g -Xlint:all -Werror -d " + folder.path() + " " +
               sources + " && " + jdk_tool("java") + " -cp " + folder.path() + " " + arguments);
}

/// The tests have the primitives that a JVM can run.
ToolRun on_abstract_models(const ScratchFolder& folder, const std::string& arguments) {
  return compiled_and_run(kAbstractTests + "/heapsum/models/*.java $(ls " + kAbstractModels +
                              "/*.java | grep -v Primitives)",
                          folder, "-Xmx256m heapsum.models." + arguments);
}

void expect_same_lines(const std::string& of_jvm, const std::string& of_heapsum) {
  const std::vector<std::string> expected = lines_of(of_jvm), found = lines_of(of_heapsum);
  for (std::size_t n = 0; n < expected.size(); ++n) {
    ASSERT_LT(n, found.size()) << expected[n];
    ASSERT_EQ(found[n], expected[n]);
  }
}

class CallSequences : public ::testing::TestWithParam<std::string> {};

TEST_P(CallSequences, HaveTheOutcomesAndTheCallsOnThisOfAJvm) {
  HS_NEEDS_JDK_17();
  const ScratchFolder folder;
  const ToolRun generated = compiled_and_run(
      kSequences + "/*.java", folder,
      "CallSequences " + kSequences + "/subjects.txt " + GetParam() + " 1 " + folder.path());
  ASSERT_EQ(generated.exit_code, 0) << generated.err;
  const ToolRun jvm =
      shell(jdk_tool("java") + " -Dfile.encoding=UTF-8 -cp " + folder.path() + " Sequences");
  ASSERT_EQ(jvm.exit_code, 0) << jvm.err;
  ASSERT_FALSE(jvm.out.empty());
  expect_same_lines(jvm.out, heapsum({"run", folder.path("Sequences.class"), "--quiet"}).out);

  const int refused = std::stoi(generated.out);
  if (refused == 0) return;
  const nlohmann::json found = findings(folder.path("Refused.class"), {"--entry", "call"});
  int unsupported = 0;
  for (const auto& path : found.at("paths"))
    unsupported += path["outcome"] == "unsupported" ? 1 : 0;
  EXPECT_GE(unsupported, refused);
  EXPECT_EQ(found["paths"].size(), unsupported + 1U) << "only the default case may return";
}

INSTANTIATE_TEST_SUITE_P(Models, CallSequences,
                         ::testing::Values("lists", "tables", "locked", "streams", "threads",
                                           "strings"),
                         [](const auto& group) { return group.param; });

TEST(ModelTables, FitTheJdkAndEachClassWithSubclassesHasSequences) {
  HS_NEEDS_JDK_17();
  const ScratchFolder folder;
  const std::string models = "$(dirname $(command -v heapsum))/embedded_models.cpp.classes";
  const ToolRun run =
      compiled_and_run(kSequences + "/*.java", folder,
                       "--patch-module java.base=" + models + " MethodTables " + kSequences +
                           "/subjects.txt src/java/lower/models/texts " + models);
  EXPECT_EQ(run.exit_code, 0) << run.out << run.err;
}

TEST(ModelState, TheInterruptFlagCountsForAFrame) {
  HS_NEEDS_JDK();
  const auto verdict = [](const std::string& call) {
    const std::string source = "class T {\n//@ assignable \\nothing;\nstatic boolean m() { return ";
    return checked_java(source + call + "; } }", {"--entry", "m"})["methods"][0]["verdict"];
  };
  EXPECT_EQ(verdict("Thread.currentThread().isInterrupted()"), "safe");
  EXPECT_EQ(verdict("Thread.interrupted()"), "inconclusive");
}

TEST(ModelState, EachVariableAndPropertyHasAValueOfItsOwn) {
  HS_NEEDS_JDK();
  for (const std::string other : {R"(getenv("B"))", R"(getProperty("A"))"}) {
    const nlohmann::json found = checked_java(
        R"(class T { static void m() { assert System.getenv("A") == System.)" + other + "; } }",
        {"--entry", "m", "--replay", "off"});
    EXPECT_EQ(found["methods"][0]["verdict"], "violation") << other;
  }
}

TEST(AbstractModels, HaveTheMethodTablesAndAllOutcomesOfTheJdk) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const ToolRun run = on_abstract_models(folder, "Judge 1100");
  EXPECT_EQ(run.exit_code, 0) << run.out << run.err;
}

TEST(AbstractModels, TheirTestsFindEachSeededFault) {
  HS_NEEDS_JDK_17();
  const ScratchFolder folder;
  const ToolRun run = on_abstract_models(folder, "SeededFaults " + kAbstractTests + "/faults.txt " +
                                                     kAbstractModels + " " + folder.path());
  EXPECT_EQ(run.exit_code, 0) << run.out << run.err;
  EXPECT_TRUE(says(run, "found: ")) << run.out;
}

}  // namespace
}  // namespace heapsum::testing::against_the_jdk_test
