// SPDX-License-Identifier: Apache-2.0
// The binary without Java.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing::core_build_test {
namespace {

ToolRun core(const std::string& arguments) {
  return shell("build/release/heapsum-core " + arguments);
}

TEST(CoreBuild, PrintsWhatTheFullOneDoes) {
  for (const char* example : {"lists/contains", "aliasing/swap", "trees/bst", "contracts/stack"})
    for (const char* form : {"run {} --k 2 -v --witness", "run {} --k 1 --format dot --sets listed",
                             "run {} --k 1 --format smt2", "diff {} --k 1",
                             "compare {} --k 1,2 --format csv | cut -d, -f1-10"}) {
      const std::string line =
          fmt::format(fmt::runtime(form), fmt::format("examples/{}.javalite", example));
      const ToolRun small = core(line), full = shell("heapsum " + line);
      EXPECT_NE(full.out, "") << line;
      EXPECT_EQ(small.out, full.out) << line;
      EXPECT_EQ(small.exit_code, full.exit_code) << line;
    }
}

// A machine that runs these tests has the headers, so linking the core does not show this.
TEST(CoreBuild, IncludesNoHeaderOfLibzipOrLibseccomp) {
  EXPECT_EQ(shell("grep -rlE '#include <(seccomp|zip|zipconf)[.]h>' include semantics src | "
                  "grep -vE '^src/java/(cage|classfile|jvm)/'")
                .out,
            "src/commands/tool/java_libraries.cpp\n");
  EXPECT_FALSE(says(core("--version"), "libzip"));
}

TEST(CoreBuild, RecommendsNoCommandThatItLacks) {
  for (const char* help :
       {"-h", "--help", "help run", "help diff", "help compare", "help help", "help man"}) {
    const ToolRun run = core(help);
    EXPECT_EQ(run.exit_code, 0) << help;
    for (const char* lacked : {"check", "scan", "equiv", "testgen", "view", "lower"})
      EXPECT_FALSE(says(run, fmt::format("heapsum {}", lacked))) << help << ": " << lacked;
  }
  EXPECT_TRUE(says(core("--help"), "./dev build"));
  const ToolRun list = core("run examples/lists/contains.javalite --list-unsupported --stats");
  EXPECT_TRUE(says(list, "--stats has no effect"));
  EXPECT_FALSE(says(list, "lower"));
}

TEST(CoreBuild, SaysHowToGetTheRest) {
  const ToolRun java = core("run examples/java/Waiting.java"), check = core("check a.javalite");
  EXPECT_EQ(java.exit_code, 2);
  EXPECT_EQ(check.exit_code, 1);
  EXPECT_TRUE(says(java, "./dev build") && says(check, "./dev build"));
}

}  // namespace
}  // namespace heapsum::testing::core_build_test
