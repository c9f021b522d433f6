// SPDX-License-Identifier: Apache-2.0
// A loop or a change of a table makes the prover forget enough. A JVM shows that each method fails.
#include <string>

#include <gtest/gtest.h>

#include <heapsum/prover/targets.hpp>

#include "java/java_tests.hpp"

namespace heapsum::testing::forgetting_test {
namespace {

TEST(ProverForgets, EnoughToLeaveEachFailingAssertionOpen) {
  HS_NEEDS_JDK();
  if (!says(shell("javac -version"), "javac 17")) GTEST_SKIP() << "javac is not of Java 17";
  const ScratchFolder classes;
  const ToolRun failed = shell(jdk_tool("javac") + " -g -d " + classes.path() +
                               " proofs-tests/java/prover/Forgetting.java && " + jdk_tool("java") +
                               " -ea -cp " + classes.path() + " ForgettingRunner");
  ASSERT_EQ(failed.exit_code, 0) << failed.err;
  programs::Wanted wanted;
  wanted.program = "Forgetting";
  java_options(wanted).class_path = classes.path();
  wanted.purpose = programs::Purpose::judge;
  const auto list = programs::list_targets(wanted, "", 0);
  ASSERT_TRUE(list) << list.error();
  int judged = 0;
  for (std::size_t at = 0; at < list.value().methods.size(); ++at) {
    const programs::Entry& entry = list.value().methods[at];
    const std::string name = entry.owner + "." + entry.method.substr(0, entry.method.find('('));
    if (!says(failed, name + "\n")) continue;
    ++judged;
    const prover::Proof proof = prover::prove(list.value(), at, {}).proof;
    ASSERT_EQ(proof.open.size(), 1U) << name << ": " << proof.why_not.value_or("");
    EXPECT_EQ(proof.open[0].kind, semantics::OutcomeKind::assertion_failure) << name;
  }
  EXPECT_EQ(judged, 11);
}

}  // namespace
}  // namespace heapsum::testing::forgetting_test
