// SPDX-License-Identifier: Apache-2.0
// The Java sources that are embedded in heapsum compile without a warning.
#include <string>

#include <gtest/gtest.h>

#include "java/java_tools.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::shipped_java_test {
namespace {

TEST(ShippedJava, JavacLintFindsNothing) {
  HS_NEEDS_JDK();
  // The helper has a variant for each class file library; a JDK has at least one of them.
  const bool has_asm =
      shell(jdk_tool("javap") + " jdk.internal.org.objectweb.asm.Opcodes").exit_code == 0;
  const std::string other = has_asm ? "classfile" : "asm";
  const std::string exports =
      has_asm ? " --add-exports java.base/jdk.internal.org.objectweb.asm=ALL-UNNAMED" : "";
  // The build compiles the models, as part of java.base.
  const ScratchFolder classes;
  const ToolRun javac = shell(
      jdk_tool("javac") + " -Xlint:all -Werror" + exports + " -d " + classes.path() +
      " $(find src -name '*.java' -not -path 'src/java/models/*' -not -path 'src/java/jvm/helper/" +
      other + "/*')");
  EXPECT_EQ(javac.exit_code, 0);
  EXPECT_EQ(javac.out + javac.err, "");
  for (const char* name : {"Replay.class", "heapsum/Any.class", "heapsum/Jml.class"})
    EXPECT_FALSE(bytes_of_file(classes.path(name)).empty()) << name;
}

}  // namespace
}  // namespace heapsum::testing::shipped_java_test
