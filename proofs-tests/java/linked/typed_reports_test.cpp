// SPDX-License-Identifier: Apache-2.0
// A defect on the JDK's collections is shown in the terms of the user's source.
#include <string>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::typed_reports_test {
namespace {

ToolRun checked(const std::string& words) {
  InputFolder folder;
  folder.write("S.java", R"(import java.util.*;
public class S {
  private final Map<String, List<Integer>> marks = new HashMap<>();
  private final List<String> names = new ArrayList<>();
  public void enrol(String name) { marks.put(name, new ArrayList<>()); names.add(name); }
  public int weight(String name) { return 100 / marks.get(name).size(); }
  public void listed(String s) { assert names.isEmpty() || names.get(0) == null; }
  public void given(Set<String> all, String s) { assert all == null || all.size() != 1 || all.contains(null); }
})");
  return folder.run("heapsum check S.java -j 1 --max-work 1000000 --entry " + words);
}

TEST(TypedReports, OnlyAVerboseConditionHasThePrivateFieldsOfTheJdk) {
  const ToolRun brief = checked("weight");
  EXPECT_TRUE(ends(brief, 10, "division by zero"));
  for (const char* name : {".table", ".threshold", "TreeNode", "r1"})
    EXPECT_FALSE(says(brief, name)) << brief.out;
  EXPECT_TRUE(ends(checked("weight -v"), 10, "this.marks.table"));
}

TEST(TypedReports, TheContentsOfACollectionFitItsTypeArguments) {
  EXPECT_TRUE(ends(checked("weight -v"), 10, "{null=[], \"\"=this.marks.get(null)}"));
  EXPECT_TRUE(ends(checked("listed -v"), 10, "this.names = [\"\"]"));
  EXPECT_TRUE(ends(checked("given -v"), 10, "[\"\"]"));
}

}  // namespace
}  // namespace heapsum::testing::typed_reports_test
