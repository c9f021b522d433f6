// SPDX-License-Identifier: Apache-2.0
// The branches of an `if`, `blocks` or `try` need no common type where their value is dropped.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "folder.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::dropped_values_test {
namespace {

ToolRun run_body(const std::string& body, const std::string& merge = "none") {
  const ScratchFile program("(((class N ([int n] [N next]) ((int m " + body + ")))) (N m))");
  return merge == "none" ? heapsum({"run", program.name(), "-q"})
                         : heapsum({"run", program.name(), "-q", "--merge", merge});
}

/// Each has two paths, of which one has an int and the other a reference.
const std::vector<std::string> kMixed{
    "(if ((this $ next) = null) 1 else this)",
    "(try ((this $ next) $ n) (catch NullPointerException e this))",
    "(blocks (test (if ((this $ next) = null) (goto other) else 1)) (other this))"};

TEST(DroppedValues, NeedNoCommonTypeWhereverTheyAreDropped) {
  for (const std::string& mixed : kMixed)
    for (const char* around :
         {"(begin {} 0)", "(begin (begin null {}) 0)", "(begin (var int x := 1 in {}) 0)",
          "(begin (if true {} else false) 0)", "(begin (blocks (only {})) 0)",
          "(begin (try {} (finally null)) 0)", "(try 0 (finally {}))",
          "(begin (try (throw (new Error)) (catch Error x {})) 0)",
          "(begin (while ((this $ n) = 7) (begin (this $ n := 0) {})) 0)"}) {
      const std::string body = fmt::format(fmt::runtime(around), mixed);
      const bool has_loop = body.contains("while");
      EXPECT_TRUE(
          ends(run_body(body), 0,
               has_loop ? "3 complete paths (3 returned)" : "2 complete paths (2 returned)"))
          << body;
    }
}

TEST(DroppedValues, LetStatesBeMerged) {
  for (const std::string& mixed : kMixed)
    EXPECT_TRUE(ends(run_body("(begin " + mixed + " 0)", "all"), 0, "every input is covered"))
        << mixed;
}

TEST(DroppedValues, AreRefusedWhereTheyAreUsed) {
  for (const std::string& mixed : kMixed)
    EXPECT_TRUE(ends(run_body(mixed), 2, "nothing in common")) << mixed;
}

}  // namespace
}  // namespace heapsum::testing::dropped_values_test
