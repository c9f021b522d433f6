// SPDX-License-Identifier: Apache-2.0
// The proof of contents for trees: the statement of each operation, faulty twins, and the verdict of --contents.
#include "java/java_tests.hpp"
#include "tables.hpp"

namespace heapsum::testing::trees_test {
namespace {

using contents_tables::Edit, contents_tables::Row, contents_tables::edited,
    contents_tables::rows_of;

/// The bounds only keep the search short.
ToolRun checked(const std::string& name, const std::string& options, const Edit& edit = {}) {
  const InputFolder folder;
  folder.write(name + ".java", edited("trees/" + name + ".java", edit));
  return folder.run("heapsum check " + name +
                    ".java --k 2 --unwind 2 --accept unwind --replay off -j 1 --timeout 0 " +
                    (name == "Peaks" ? "--assume-tree " : "") + options);
}

class ContentsOfTree : public ::testing::TestWithParam<std::string> {};

TEST_P(ContentsOfTree, ACorrectMethodGetsItsStatementAndAFaultyOneDoesNot) {
  HS_NEEDS_JDK();
  const std::vector<Row> rows = rows_of("trees/cases.tsv", GetParam());
  for (const Row& row : rows) {
    SCOPED_TRACE(::testing::PrintToString(row));
    const ToolRun run = checked(row[0], "--keeps --entry " + row[1],
                                row.size() > 4 ? Edit{row[4], row.at(5)} : Edit{});
    EXPECT_TRUE(gives(run, 0, row[3]));
    EXPECT_TRUE(says(run, "  " + row[2] + "\n")) << run.out;
    EXPECT_EQ(says(run, "+ contents"), row[2] == "every size") << run.out;
  }
  EXPECT_GE(rows.size(), 3U);
}

INSTANTIATE_TEST_SUITE_P(Classes, ContentsOfTree,
                         ::testing::Values("Prices", "WordSet", "Peaks", "Table", "Levels",
                                           "Colours", "Fenced"),
                         [](const auto& of) { return of.param; });

TEST(ContentsSum, AContextKeepsItsShareWhileALoopDescends) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(gives(checked("WordSet", "--keeps --entry add"), 0, "1 proved"));
  EXPECT_TRUE(gives(checked("WordSet", "--keeps --entry add",
                            {"at = next;", "if (count == 900) return false; at = next;"}),
                    0, "1 not proved"));
}

TEST(ContentsFollow, TheKeyMayLieOutsideOfTheTypeOfItsField) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(gives(checked("Prices", "--keeps --entry max"), 0, "1 proved"));
  EXPECT_TRUE(
      gives(checked("Prices", "--keeps --entry max", {"return at.code;", "return Long.MAX_VALUE;"}),
            0, "1 not proved"));
}

TEST(ContentsExit, AThrowMustLeaveTheEntriesAlone) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(gives(checked("Table", "--keeps --entry put"), 0, "1 proved"));
  EXPECT_TRUE(
      gives(checked("Table", "--keeps --entry put",
                    {"if (data == null)", "if (data == null) root = null; if (data == null)"}),
            0, "1 not proved"));
}

TEST(ContentsVerdict, AClassPassesWithAMethodThatOnlyReadsAndHasNoRole) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(gives(checked("Prices", "--contents"), 0,
                    "contents of methods: 8 proved, 1 not covered (topCode)"));
}

TEST(ContentsVerdict, AMethodThatWritesNeedsARoleOrAnExclusion) {
  HS_NEEDS_JDK();
  const Edit wipe{"public Object get(",
                  "public void wipe() { if (root != null) root.data = this; } public Object get("};
  EXPECT_TRUE(gives(checked("Table", "--contents", wipe), 5, "its contents are not proved"));
  EXPECT_TRUE(gives(checked("Table", "--contents --exclude '*.wipe'", wipe), 0, "4 proved"));
}

TEST(ContentsVerdict, ANodeThatComesOutOfACollectionIsNotNew) {
  HS_NEEDS_JDK();
  const Edit wipe{
      "public Object get(",
      "public void wipe() { var all = new java.util.ArrayDeque<Row>();"
      " if (root != null) { all.push(root); all.pop().data = this; } } public Object get("};
  EXPECT_TRUE(gives(checked("Table", "--contents --accept k,arrays --entry wipe", wipe), 5,
                    "its contents are not proved"));
}

TEST(ContentsVerdict, AnOpenStatementChangesTheExitCodeOnlyWithTheOption) {
  HS_NEEDS_JDK();
  const Edit never_updates{"else at.cents = cents;", ""};
  EXPECT_TRUE(
      gives(checked("Prices", "--keeps --entry put", never_updates), 0, "1 not proved (put)"));
  EXPECT_TRUE(
      gives(checked("Prices", "--contents --entry put", never_updates), 5, "1 not proved (put)"));
}

TEST(ContentsVerdict, NeedsAnEmptyNewObjectAlsoForOneMethod) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(gives(checked("Prices", "--contents --entry clear"), 0, "1 proved"));
  EXPECT_TRUE(
      gives(checked("Prices", "--contents --entry clear", {"Item top;", "Item top = new Item();"}),
            5, "it is not proved that a new object is empty"));
}

TEST(ContentsVerdict, OneMethodPassesBesideAStaticOne) {
  HS_NEEDS_JDK();
  const Edit demo{"public void clear(",
                  "public static int version() { return 2; } public void clear("};
  EXPECT_TRUE(gives(checked("Prices", "--contents --entry clear", demo), 0, "1 proved"));
}

TEST(ContentsVerdict, AConstructorThatTakesAnElementMayBeExcludedBesideAnother) {
  HS_NEEDS_JDK();
  const Edit two{"boolean repOK()",
                 "public Peaks() {} public Peaks(int first) { offer(first); } boolean repOK()"};
  EXPECT_TRUE(gives(checked("Peaks", "--contents", two), 5, "an argument may be an element"));
  EXPECT_TRUE(
      gives(checked("Peaks", "--contents --exclude 'Peaks.<init>(int)'", two), 0, "4 proved"));
  EXPECT_TRUE(gives(checked("Peaks", "--contents --exclude 'Peaks.<init>'", two), 5,
                    "it is not proved that a new object is empty"));
}

TEST(ContentsVerdict, NeedsAProvedLookup) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(
      gives(checked("Peaks", "--contents", {"public Integer poll()", "private Integer poll()"}), 5,
            "no method is proved to look an entry up"));
}

TEST(ContentsVerdict, NullCannotBeBothStoredAndTakenForAbsent) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(gives(checked("Table", "--contents"), 0, "4 proved"));
  EXPECT_TRUE(
      gives(checked("Table", "--contents",
                    {"if (data == null) throw new IllegalArgumentException(\"no data\");", ""}),
            5, "the methods disagree: for put, a null value is stored"));
}

TEST(ContentsVerdict, AClassThatIsNoContainerDoesNotPass) {
  const InputFolder folder;
  folder.write("sum.javalite",
               "(((class Sum ([int n]) ((bool valid ((this $ n) >= 0))"
               " (int add [int x] (if (x >= 0) (this $ n := x) else 0))))) (Sum add))");
  const ToolRun plain = folder.run("heapsum check sum.javalite --keeps");
  EXPECT_TRUE(gives(plain, 0, "safe"));
  EXPECT_FALSE(says(plain, "contents"));
  EXPECT_TRUE(gives(folder.run("heapsum check sum.javalite --contents"), 5,
                    "no class was found to store its elements"));
}

TEST(ContentsVerdict, JsonSaysThatContentsArePartOfTheVerdict) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(gives(checked("Prices", "--contents --entry clear --format json"), 0,
                    R"("requires_contents": true)"));
}

TEST(ContentsVerdict, JsonHasTheStatementAndWhereItsMeaningCameFrom) {
  HS_NEEDS_JDK();
  const ToolRun run = checked("Prices", "--keeps --entry clear --format json");
  EXPECT_TRUE(gives(run, 0, R"("statement": "it removes all entries")"));
  EXPECT_TRUE(gives(run, 0, R"("meaning_from": "name")"));
  EXPECT_FALSE(says(run, "requires_contents"));
}

}  // namespace
}  // namespace heapsum::testing::trees_test
