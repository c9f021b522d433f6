// SPDX-License-Identifier: Apache-2.0
// The models of Math, of loggers and of the machine's settings, where a probe cannot judge them.
#include <filesystem>
#include <string>

#include <gtest/gtest.h>

#include "java/java_tests.hpp"
#include "java/right_answers.hpp"

namespace heapsum::testing::everyday_calls_test {
namespace {

TEST(EverydayCalls, TheModelsOfMathAllowEachResultOfAJvm) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string classes =
      std::filesystem::path(folder.write("empty", std::string())).parent_path();
  const ToolRun run =
      shell("javac -d " + classes +
            " --patch-module java.base=src/java/models/required:proofs-tests/java/library "
            "proofs-tests/java/library/java/lang/MathJudge.java && java --patch-module java.base=" +
            classes + " -m java.base/java.lang.MathJudge");
  EXPECT_EQ(run.exit_code, 0) << run.err;
  EXPECT_EQ(run.out, "");
}

TEST(EverydayCalls, ALoggerDoesNothingAndEachOfItsLevelsMayBeEnabled) {
  HS_NEEDS_JDK();
  std::string jars;
  for (const std::string name : {"slf4j-api", "commons-logging", "log4j-api"}) {
    const std::string jar = "/usr/share/java/" + name + ".jar";
    if (!std::filesystem::exists(jar)) GTEST_SKIP() << "there is no " << jar;
    jars += jars.empty() ? jar : ":" + jar;
  }
  const std::string file = "proofs-tests/java/library/Noisy.java";
  const auto found = nlohmann::json::parse(
      heapsum({"check", file, "-cp", jars, "--timeout", "0", "--report", "json"}).out);
  EXPECT_EQ(given_answers(found), right_answers(file)) << found["methods"].dump(1);
  EXPECT_TRUE(
      says(heapsum({"scan", file, "-cp", jars, "--max-work", "2000000"}), "Noisy.java:12: bug"));
}

TEST(EverydayCalls, AScanTakesLikelySettingsOnWhichNoProofRests) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string file = folder.write("T.java", R"(public class T {
    public static int frames() { return new Error().getStackTrace().length; }
    public static int share(int n) {
      frames(); java.util.Locale.getDefault(); java.nio.charset.Charset.defaultCharset();
      return System.getProperty("os.name").length() / (n * 7 - 864192);
    } })");
  EXPECT_TRUE(says(heapsum({"scan", file, "--max-work", "2000000"}), "T.java:5: bug"));
  EXPECT_EQ(heapsum({"check", file, "--entry", "frames", "--timeout", "0"}).exit_code, 5);
}

}  // namespace
}  // namespace heapsum::testing::everyday_calls_test
