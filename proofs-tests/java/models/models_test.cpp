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

}  // namespace
}  // namespace heapsum::testing::models_test
