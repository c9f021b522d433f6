// SPDX-License-Identifier: Apache-2.0
// Pages: to which lines of the source a path comes.
#include <set>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "page_parts.hpp"

namespace heapsum::testing::page_lines_test {
namespace {

using nlohmann::json;
using Numbers = std::vector<std::size_t>;

TEST(Page, SaysToWhichLinesAPathComes) {
  const ScratchFile file(
      "(((class Pair ([int n] [bool b])\n"
      "   ((int pick\n"
      "     (if (this $ b)\n"
      "       (begin\n"
      "         (this $ n := 1)\n"
      "         (this $ n))\n"
      "      else\n"
      "       (this $ n))))))\n"
      " (Pair pick))\n");
  const std::string page = page_of({"run", file.name(), "--format", "html"});
  const auto rows = PageParts(page).entries("rows");
  ASSERT_EQ(rows.size(), 2U);
  EXPECT_EQ(numbers_of(rows[0][8]), (Numbers{3, 4, 5, 6}));
  EXPECT_EQ(numbers_of(rows[1][8]), (Numbers{3, 8}));
}

/// Returns the lists of lines that the cut paths have.
std::set<Numbers> lines_of_cut_paths(const std::string& page) {
  std::set<Numbers> all;
  for (const json& row : PageParts(page).entries("rows"))
    if (row[1] == "cut") all.insert(numbers_of(row[8]));
  return all;
}

TEST(Page, OfACutPathHasEveryLineThatItPassed) {
  const ScratchFile file(
      "(((class Counter () ((int up [int n]\n"
      "  (var int i := 0 in\n"
      "    (begin\n"
      "      (while (i < n)\n"
      "        (i := (i + 1)))\n"
      "      i))))))\n"
      " (Counter up))\n");
  for (const char* option : {"--mode=summary", "--mode=lazy", "--merge=all", "--max-pc=2"})
    EXPECT_EQ(lines_of_cut_paths(page_of({"run", file.name(), "--format", "html", option})),
              (std::set{Numbers{2, 3, 4, 5}}))
        << option;
  EXPECT_EQ(lines_of_cut_paths(page_of({"run", file.name(), "--format", "html", "--unwind=0"})),
            (std::set{Numbers{2, 3, 4}}));
}

/// The run of its input goes on to the end, in a line that the path has not seen.
TEST(Page, OfACutPathHasNoLineBeyondTheCut) {
  const ScratchFile file(
      "(((class Counter ()\n"
      "   ((int down [int n]\n"
      "     (if (n = 0)\n"
      "       0\n"
      "      else\n"
      "       (this @ down (n - 1)))))))\n"
      " (Counter down))\n");
  EXPECT_EQ(lines_of_cut_paths(page_of({"run", file.name(), "--format", "html"})),
            (std::set{Numbers{3, 6}}));
}

}  // namespace
}  // namespace heapsum::testing::page_lines_test
