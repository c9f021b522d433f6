// SPDX-License-Identifier: Apache-2.0
// The proof of contents for lists, stacks and queues.
//
// A row of `statements.tsv` has a correct class and words of one of its statements. A row of `faults.tsv` has a class, a method, an
// outcome, a piece of the source and its faulty replacement. No fault breaks the invariant. The outcome is `unproved`, or `disagrees`
// if the method alone is a correct operation under another convention than the rest of its class.
#include <regex>

#include <fmt/format.h>

#include "java/java_tests.hpp"
#include "tables.hpp"

namespace heapsum::testing::sequences_test {
namespace {

using contents_tables::Row, contents_tables::rows_of;

constexpr const char* kOptions =
    "--class-path . --contents --k 2 --unwind 3 --max-array-length 2 --replay off --calls 0 -j 1 "
    "--timeout 0";

std::string source_of(const std::string& name, const contents_tables::Edit& edit = {}) {
  return contents_tables::edited("sequences/" + name + ".java", edit);
}

class Sequences : public ::testing::TestWithParam<std::string> {};

TEST_P(Sequences, ACorrectClassGetsItsStatements) {
  HS_NEEDS_JDK();
  const std::string& name = GetParam();
  const InputFolder classes;
  classes.write(name + ".java", source_of(name));
  ASSERT_EQ(classes.run("javac -g *.java").exit_code, 0);
  const ToolRun run = classes.run(fmt::format("heapsum check {} {}", name, kOptions));
  const std::vector<Row> rows = rows_of("sequences/statements.tsv", name);
  ASSERT_FALSE(rows.empty());
  for (const Row& row : rows) EXPECT_TRUE(gives(run, 0, row.at(1)));
}

TEST_P(Sequences, NoFaultPasses) {
  HS_NEEDS_JDK();
  const std::string& name = GetParam();
  const std::vector<Row> rows = rows_of("sequences/faults.tsv", name);
  ASSERT_FALSE(rows.empty());
  const InputFolder classes;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const std::string source = source_of(name, {rows[i].at(3), rows[i].at(4)});
    const std::string twin = fmt::format("{}{}", name, i);
    classes.write(twin + ".java",
                  std::regex_replace(source, std::regex("\\b" + name + "\\b"), twin));
  }
  ASSERT_EQ(classes.run("javac -g *.java").exit_code, 0);
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const bool is_alone = rows[i][2] == "unproved";
    const ToolRun run =
        classes.run(fmt::format("heapsum check {}{} {} {}", name, i, kOptions,
                                is_alone ? "--entry '" + rows[i][1] + "'" : std::string()));
    EXPECT_TRUE(run.exit_code == 5 || run.exit_code == 10) << rows[i][4] << "\n" << run.out;
    EXPECT_TRUE(is_alone ? !says(run, "+ contents") : says(run, "disagree")) << rows[i][4] << "\n"
                                                                             << run.out;
  }
}

TEST(SequenceNodes, AMethodThatChangesNodesWithFurtherDataIsNotCovered) {
  HS_NEEDS_JDK();
  std::string source =
      std::regex_replace(source_of("Tower"), std::regex("final Node below;"), "$& int note;");
  source.insert(source.rfind('}'),
                "public void annotate(int note) { if (top != null) top.note = note; }");
  const InputFolder folder;
  folder.write("Tower.java", source);
  EXPECT_TRUE(gives(folder.run("heapsum check Tower.java --keeps --entry pop --replay off"), 0,
                    "a node has further data in note"));
}

auto all_classes() {
  std::set<std::string> all;
  for (const auto& file :
       std::filesystem::directory_iterator(contents_tables::path_of("sequences")))
    if (file.path().extension() == ".java") all.insert(file.path().stem());
  return ::testing::ValuesIn(all);
}

INSTANTIATE_TEST_SUITE_P(Contents, Sequences, all_classes(),
                         [](const auto& one) { return one.param; });

}  // namespace
}  // namespace heapsum::testing::sequences_test
