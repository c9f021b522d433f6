// SPDX-License-Identifier: Apache-2.0
// --entry chooses an overload by its parameters as the source writes them.
#include <gtest/gtest.h>

#include "folder.hpp"

namespace heapsum::testing::overloads_test {
namespace {

class Overloads : public ::testing::Test {
 protected:
  void SetUp() override {
    folder_.write("Tree.java", R"(
interface Sized { default int has(char c) { return 11; } }
class Base { int has(long n) { return 12; } int has(int n) { return 13; } }
class A { static class Key {} }
class B { static class Key {} }
class Pair<X, Y> {}
public class Tree<K> extends Base implements Sized {
  static class Node {}
  Tree() {}
  Tree(int n) { n = 1 / n; }
  int has() { return 21; }
  int has(int key) { return 22; }
  int has(Node at, int key) { return 23; }
  int has(K key) { return 24; }
  int has(int... keys) { return 25; }
  int has(Pair<K, Pair<K, int[]>> pair, K[] keys) { return 26; }
  int has(A.Key key) { return 27; }
  int has(B.Key key) { return 28; }
})");
  }
  [[nodiscard]] ToolRun run(const std::string& entry, const std::string& command = "run") const {
    return folder_.run("heapsum " + command + " Tree.java -j 1 --entry '" + entry + "'");
  }

 private:
  InputFolder folder_;
};

TEST_F(Overloads, AreChosenByTheirParameters) {
  for (const auto& [entry, result] : {std::pair("has()", 21),
                                      {"has(int)", 22},
                                      {"Tree.has(final int key)", 22},
                                      {"has(I)I", 22},
                                      {"has(Node,int)", 23},
                                      {"has(Tree.Node at, int key)", 23},
                                      {"has(K)", 24},
                                      {"has(java.lang.Object)", 24},
                                      {"has(int... keys)", 25},
                                      {"has(int[])", 25},
                                      {"has(Pair<K, Pair<K, int[]>> pair, K[] keys)", 26},
                                      {"has(B.Key)", 28},
                                      {"has(char)", 11},
                                      {"has(long)", 12}})
    EXPECT_TRUE(ends(run(entry), 0, "returned " + std::to_string(result))) << entry;
  EXPECT_TRUE(ends(run("Tree(int)", "check --replay off"), 10, "division by zero"));
}

TEST_F(Overloads, AreListedIfNoneOrSeveralFit) {
  EXPECT_TRUE(ends(run("has(Key)"), 2, "has(Key) fits several methods in class Tree"));
  for (const char* entry : {"has(float)", "has(ode, int)", "has(,)", "has(final)", "has(<)"})
    EXPECT_TRUE(ends(run(entry), 2, "hint: it has has(), has(A.Key), has(B.Key), "));
}

TEST(OverloadsInEquiv, AreChosenByTheirParameters) {
  const InputFolder folder;
  const std::string shared = R"(public class Tax {
  static int of(long n) { return 1; }
  static int flat(long n) { return 1; }
  static int flat(int n, String... names) { return 2; }
  static int of(int n, String... names) { return )";
  folder.write("old/Tax.java", shared + "3; } }");
  folder.write("new/Tax.java", shared + "4; } }");
  const auto equiv = [&](const std::string& entry) {
    return folder.run("heapsum equiv old/Tax.java new/Tax.java -j 1 --entry '" + entry + "'");
  };
  EXPECT_TRUE(ends(equiv("of(int n, java.lang.String... names)"), 10, "3 → 4"));
  EXPECT_TRUE(ends(equiv("Tax.of(long)=Tax.flat(long)"), 0, "equivalent"));
  EXPECT_TRUE(ends(equiv("of(int, String[])=flat"), 10, "3 → 2"));
  EXPECT_TRUE(ends(equiv("of(char)"), 1, "the old version has no method of(char)"));
}

}  // namespace
}  // namespace heapsum::testing::overloads_test
