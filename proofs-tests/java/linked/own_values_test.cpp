// SPDX-License-Identifier: Apache-2.0
// Only a value that a caller supplied is a rejected or null argument.
#include <string>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::own_values_test {
namespace {

class OwnValues : public ::testing::Test {
 protected:
  /// The class is in a jar, and has no source.
  void compile(const std::string& source) {
    folder_.write("S.java", source);
    ASSERT_EQ(folder_.run("javac -g -d out S.java && jar cf s.jar -C out . && rm S.java").exit_code,
              0);
  }
  [[nodiscard]] ToolRun checked(const std::string& entry) const {
    return folder_.run("heapsum check S -cp s.jar --fail-on bug -j 1 --max-work 3000000 --entry " +
                       entry);
  }

  InputFolder folder_;
};

TEST_F(OwnValues, AFailedCastOfAnOwnNodeIsABugAndOneOfAnElementIsARejection) {
  compile(R"(public class S<T> {
  private static class Part {}
  private static final class Fork extends Part { Part left; }
  public static class Shape {}
  public static final class Ring extends Shape { int size; }
  private Part top = new Fork();
  private Shape shape = new Ring();
  private Object cells = new int[1];
  private T item;
  public void add(T x) { item = x; top = new Part(); shape = new Shape(); cells = new StringBuilder(); }
  public boolean hidden() { return (Fork) top == null; }
  public boolean visible() { return (Ring) shape == null; }
  public boolean array() { return (int[]) cells == null; }
  public boolean element() { return (Number) item == null; }
  public boolean argument(Object handle) { return (Fork) handle == null; }
})");
  for (const char* entry : {"hidden", "visible", "array"})
    EXPECT_TRUE(ends(checked(entry), 10, "label   bug: calls reach it")) << entry;
  for (const char* entry : {"element", "argument"})
    EXPECT_TRUE(ends(checked(entry), 0, "rejected argument: an object of the wrong class"))
        << entry;
}

TEST_F(OwnValues, ASetterExcusesANullOnlyUntilTheFieldHasHadAnObject) {
  compile(R"(public class S {
  public static final class Cell { int id; Cell next; }
  private Cell first, last, mark, option;
  private int count;
  public void push() { first = new Cell(); last = new Cell(); mark = new Cell(); count = 1; }
  public void restore(Cell c) { first = c; last = c; mark = c; }
  public void setOption(Cell c) { option = c; }
  public void clear() { first = null; if (last != null) last = last.next; }
  public int cleared() { return count > 0 ? first.id : -1; }
  public int advanced() { return count > 0 ? last.id : -1; }
  public int behind() { return count > 0 && mark != null ? mark.next.id : -1; }
  public int unset() { return option.id; }
})");
  for (const char* entry : {"cleared", "advanced", "behind"})
    EXPECT_TRUE(ends(checked(entry), 10, "label   bug: calls reach it")) << entry;
  EXPECT_TRUE(ends(checked("unset"), 0, "label   null argument"));
}

TEST_F(OwnValues, ANullLinkIsNotExcusedByAnotherArgumentThatIsNull) {
  compile(R"(public class S {
  private static final class Cell { int id; }
  private Cell ofNull;
  public int find(String key) { return key == null ? ofNull.id : 0; }
})");
  const ToolRun run = checked("find");
  EXPECT_TRUE(says(run, "null dereference: this.ofNull.id")) << run.out;
  EXPECT_FALSE(says(run, "label   null argument")) << run.out;
  EXPECT_NE(run.exit_code, 0);
}

}  // namespace
}  // namespace heapsum::testing::own_values_test
