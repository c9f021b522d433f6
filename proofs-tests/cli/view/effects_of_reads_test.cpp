// SPDX-License-Identifier: Apache-2.0
// `effects` lists a field as written only if the method writes it.
#include <string>

#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing::effects_of_reads_test {
namespace {

ToolRun effects_of(const std::string& body) {
  const ScratchFile program("(((class N ([N next]) ((bool m [N p] " + body + ")))) (N m))");
  return heapsum({"effects", program.name()});
}

TEST(EffectsOfReads, AChainThatIsOnlyReadIsUnchanged) {
  const ToolRun run = effects_of("(((this $ next) != null) and (((this $ next) $ next) != null))");
  EXPECT_TRUE(says(run, "changes nothing")) << run.out << run.err;
  EXPECT_FALSE(says(run, "writes")) << run.out;
}

TEST(EffectsOfReads, AReferenceOfTheInputThatIsStoredIsAWrite) {
  for (const char* stored : {"p", "(p $ next)"}) {
    const ToolRun run = effects_of(std::string("(begin (this $ next := ") + stored + ") true)");
    EXPECT_TRUE(says(run, "writes  this.next") || says(run, "writes  1 this.next := p"))
        << run.out << run.err;
  }
}

}  // namespace
}  // namespace heapsum::testing::effects_of_reads_test
