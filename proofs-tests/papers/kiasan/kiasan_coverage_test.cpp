// SPDX-License-Identifier: Apache-2.0
// What Kiasan's generated tests achieve [kiasan, tables 9.1 to 9.3 and section 9.2]: the branches that they take, and a seeded fault.
#include <algorithm>
#include <cstdlib>
#include <map>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "java/java_tests.hpp"

namespace heapsum::testing::kiasan_coverage_test {
namespace {

struct Row {
  std::string file, options;
  int most_tests;
  std::map<std::string, int>
      untaken;  // branches, by the beginning of a method: the first such in the file
};

/// A method is its line, and those below that are indented further.
int untaken_in(const std::string& method, const std::vector<std::string>& text,
               const ToolRun& run) {
  const auto begin = std::ranges::find_if(
      text, [&](const std::string& line) { return (line + " ").find("(" + method + " ") <= 5; });
  if (begin == text.end()) return -1;
  const auto end = std::find_if(
      begin + 1, text.end(), [](const std::string& line) { return !line.starts_with("      "); });
  return static_cast<int>(std::ranges::count_if(lines_of(run.out), [&](const std::string& line) {
    const int number = line.starts_with("  ") ? std::atoi(line.c_str()) : 0;
    return number > begin - text.begin() && number <= end - text.begin();
  }));
}

// clang-format off
const std::vector<Row> kRows{
    {"avl", "--entry Tree.find --k 3 --unwind 3", 4, {{"bool holds", 0}}},
    {"avl-insert", "--entry Tree.find-max --k 3 --unwind 3", 3, {{"Key greatest", 0}}},
    {"avl-insert", "--entry Tree.find-min --k 3 --unwind 3", 3, {{"Key least", 0}}},
    {"avl-insert", "--entry Tree.insert --k 3 --unwind 3", 5, {{"Node inserted", 0}}},
    {"bst", "--entry Tree.find --k 3 --unwind 2", 4, {{"bool holds", 0}}},
    {"bst", "--entry Tree.find-max --k 3 --unwind 2", 3, {{"Key greatest", 0}}},
    {"bst", "--entry Tree.insert --k 3 --unwind 2", 4, {{"Node inserted", 0}}},
    {"bst", "--entry Tree.remove --k 4 --unwind 3", 5, {{"Node removed", 0}, {"Node least", 0}}},
    {"sort", "--entry Sort.shell --max-array-length 4", 2, {{"static bool shell", 0}, {"static bool sink", 0}}},
    {"array-stack", "--entry Stack.push --assume-method Stack.rep-ok", 2, {{"bool push", 0}}},
    {"sets", "--entry Sets.union-fast-deciding --unwind 9", 3, {{"int joined-fast", 0}}},
    {"partition", "--entry Ints.partition --assume-method Ints.rep-ok --unwind 9", 2, {{"int partition", 0}}},
    {"merge", "--entry Lists.merge", 3, {{"Made merged", 0}}},
    {"heap", "--entry Heap.delete-min --assume-method Heap.rep-ok --max-array-length 5 --unwind 9", 3, {{"int delete-min", 0}, {"bool sink", 0}}},
    {"linked-list", "--entry List.remove --assume-method List.rep-ok --unwind 9", 4, {{"bool remove", 0}}},
    {"vector", "--entry Vector.insert-element-at --assume-method Vector.rep-ok", 3, {{"bool insert-element-at", 0}}},
    {"vector", "--entry Vector.remove-element-at --assume-method Vector.rep-ok", 3, {{"bool remove-element-at", 0}}},
    {"mark", "--k 2", 3, {{"Set mark", 0}}},
    // The thesis shows by hand that these are infeasible, but for the two rotations that put makes only at k = 4.
    {"treemap", "--entry TreeMap.put --k 3 --unwind 5", 8,
     {{"bool fix-insertion", 3}, {"bool paint", 1}, {"Entry parent", 1}, {"Entry left", 1}, {"Entry right", 1}, {"Entry rotate-left", 1}, {"Entry rotate-right", 1}}},
    {"treemap", "--entry TreeMap.remove --k 3 --unwind 5", 10,
     {{"Entry unlink", 2}, {"bool fix-deletion", 0}, {"Entry find", 0}, {"Entry rotate-left", 0}, {"Entry rotate-right", 0}}}};
// clang-format on

TEST(KiasanCoverage, FewTestsTakeTheBranchesThatAllOfKiasansTake) {
  for (const Row& row : kRows) {
    SCOPED_TRACE(row.file + " " + row.options);
    const ScratchFolder folder;
    const std::string file = fmt::format("examples/papers/kiasan-{}.javalite", row.file);
    const ToolRun run =
        shell(fmt::format("heapsum testgen {} {} -o {}", file, row.options, folder.path("tests")));
    ASSERT_EQ(run.exit_code, 0) << run.err;
    EXPECT_LE(std::stoi(run.out.substr(run.out.find(' '))), row.most_tests);
    const std::vector<std::string> text = lines_of(content((root() / file).string()));
    for (const auto& [method, untaken] : row.untaken)
      EXPECT_EQ(untaken_in(method, text, run), untaken) << method;
  }
}

TEST(KiasanCoverage, AParentThatIsNotPaintedBlackIsFoundInTheSmallestTreeThatHasOne) {
  const std::string right = content((root() / "examples/papers/kiasan-treemap.javalite").string());
  const std::string line = "(this @ paint (this @ parent x) false)";
  const ScratchFile original(right),
      faulty(std::string(right).erase(right.find(line), line.size()));
  const auto shows_defect = [](const ScratchFile& file, const char* k) {
    const ScratchFolder folder;
    const ToolRun run = heapsum({"testgen", file.name(), "--entry", "TreeMap.put-checked", "--k", k,
                                 "--unwind", "6", "-o", folder.path("tests")});
    EXPECT_EQ(run.exit_code, 0) << run.err;
    return says(run, "of them of defects");
  };
  EXPECT_FALSE(shows_defect(faulty, "1"));
  EXPECT_TRUE(shows_defect(faulty, "2"));
  EXPECT_FALSE(shows_defect(original, "3"));
}

}  // namespace
}  // namespace heapsum::testing::kiasan_coverage_test
