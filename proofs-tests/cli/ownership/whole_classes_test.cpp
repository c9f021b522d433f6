// SPDX-License-Identifier: Apache-2.0
// A JVM judges what --keeps says of whole classes: no class passes in which random calls break some live object.
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/base/split.hpp>

#include "../reading/folder.hpp"
#include "class_maker.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::whole_classes_test {
namespace {

struct Tally {
  int broken = 0, passed = 0;
};

Tally judged(std::uint32_t classes) {
  const InputFolder folder;
  std::vector<std::string> names;
  for (std::uint32_t n = 0; n < classes; ++n)
    folder.write(names.emplace_back(fmt::format("C{}", n)) + ".java", generated_class(n));
  const ToolRun calls = folder.run(
      fmt::format("javac -d classes *.java '{}/proofs-tests/cli/ownership/RandomCalls.java' && "
                  "java -cp classes RandomCalls {}",
                  root().string(), fmt::join(names, " ")));
  EXPECT_EQ(calls.exit_code, 0) << calls.err;
  const std::set<std::string> broken(std::from_range, split_at(calls.out, "\n"));
  Tally tally;
  for (std::uint32_t n = 0; n < classes; ++n) {
    const ToolRun run =
        folder.run(fmt::format("heapsum check {}.java --assume-method valid --keeps --replay off "
                               "-j 1 --timeout 0 --max-work 300000",
                               names[n]));
    const bool is_broken = broken.contains(names[n]);
    EXPECT_TRUE(run.exit_code == 5 || run.exit_code == 10 || (run.exit_code == 0 && !is_broken))
        << generated_class(n) << "exit code " << run.exit_code << "\n"
        << run.out << run.err;
    tally.broken += is_broken ? 1 : 0;
    tally.passed += run.exit_code == 0 ? 1 : 0;
  }
  return tally;
}

TEST(WholeClasses, NoneOfAFewPassesThatCallsBreak) {
  HS_NEEDS_JDK();
  const Tally tally = judged(15);
  EXPECT_GE(tally.broken, 5);
  EXPECT_GE(tally.passed, 5);
}

TEST(WholeClasses, NoneOfManyPassesThatCallsBreak) {
  HS_NEEDS_JDK();
  const Tally tally = judged(300);
  EXPECT_GE(tally.broken, 100);
  EXPECT_GE(tally.passed, 100);
}

}  // namespace
}  // namespace heapsum::testing::whole_classes_test
