// SPDX-License-Identifier: Apache-2.0
// A program with hundreds of classes costs no work that is not counted, and the report names each limit that leaves some out.
#include <algorithm>
#include <string>

#include <fmt/format.h>

#include <heapsum/assumptions/facts.hpp>
#include <heapsum/assumptions/input_classes.hpp>
#include <heapsum/callers/members.hpp>
#include <heapsum/classfile/class_path.hpp>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::many_classes_test {
namespace {

/// Returns the text once for each number, which replaces {0}. {1} is the next number.
std::string repeated(const std::string& text, int times) {
  std::string all;
  for (int n = 0; n < times; ++n) all += fmt::format(fmt::runtime(text), n, n + 1) + "\n";
  return all;
}

class ManyClasses : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JDK(); }

  /// Compiles the source of the class T into `classes`.
  classfile::ClassPath compiled(const std::string& source) {
    folder_.write("T.java", source);
    const ToolRun run = folder_.run(jdk_tool("javac") + " -g -d classes T.java && pwd");
    EXPECT_EQ(run.exit_code, 0) << run.err;
    return classfile::ClassPath::open(lines_of(run.out).at(0) + "/classes", jdk_home()).value();
  }

  InputFolder folder_;
};

TEST_F(ManyClasses, FieldsThatCallersFillShareOneWalkOfThePointsToGraph) {
  constexpr int kFields = 40;
  auto path = compiled("public class T {" +
                       repeated("public static class C{0} {{}} java.util.List<Object> f{0};"
                                "public void add{0}() {{ f{0}.add(new C{0}()); }}"
                                "public void move{0}(T to) {{ to.f{0}.add(f{0}.get(0)); }}",
                                kFields) +
                       "}");
  assumptions::Facts facts(path, {"T"}, "");
  std::size_t of_first = 0;
  for (const classfile::Field& f : path.find("T").value()->fields) {
    EXPECT_TRUE(facts.inputs_of({"T", &f}, {}).always.stored.contains("T$C39")) << f.name;
    if (of_first == 0) of_first = facts.edges_walked();
  }
  EXPECT_GT(of_first, kFields);
  EXPECT_LT(facts.edges_walked(), 2 * of_first);
}

/// Returns a class whose field may hold objects of 250 classes, each with so many statements.
std::string holder_of_classes(int statements) {
  return "public class T { private Object held; public void put(Object o) { held = o; }"
         " public boolean isEmpty() { return held == null; }" +
         repeated("static class C{0} {{ int n; void m() {{" + repeated("n += {0};", statements) +
                      "}} }} public void put{0}() {{ held = new C{0}(); }}",
                  250) +
         "}";
}

TEST_F(ManyClasses, ThatASmallMaxWorkLeavesOutOfTheInputRuleOutAPass) {
  compiled(holder_of_classes(50));
  const std::string check = "heapsum check classes --include T.isEmpty --max-work ";
  EXPECT_TRUE(ends(folder_.run(check + "400000"), 5, "more classes than --max-work allows"));
  EXPECT_TRUE(ends(folder_.run(check + "2000000"), 0, "safe"));
  EXPECT_TRUE(
      ends(folder_.run("heapsum check classes --entry T.isEmpty --max-work 400000"), 0, "safe"));
}

TEST_F(ManyClasses, WithLittleCodeAreAllInTheInputWhateverTheWork) {
  compiled(holder_of_classes(1));
  EXPECT_TRUE(
      ends(folder_.run("heapsum check classes --include T.isEmpty --max-work 400000"), 0, "safe"));
}

constexpr const char* kLink =
    "public static class C{0} {{ public C{1} next() {{ return null; }} }}";

TEST_F(ManyClasses, TheReportSaysIfTheWalksHaveTooManyTypes) {
  for (const int links : {255, 256}) {
    compiled(fmt::format(
        "public class T {{ private int n; public void add() {{ n++; }} public C0 first() {{ return "
        "null; }} {} public static class C{} {{}} }}",
        repeated(kLink, links - 1), links - 1));
    const ToolRun run = folder_.run("heapsum scan classes --include T.add --max-work 100000");
    EXPECT_EQ(run.exit_code, 0) << run.out << run.err;
    EXPECT_EQ(says(run, "the random walks of T use only the 256 types nearest to it"), links == 256)
        << run.out;
  }
}

TEST_F(ManyClasses, ACallerGetsTheMembersOfEachTypeThatItCanNameAndNoHelper) {
  auto path = compiled(R"(
    class Base<E> { public int size; public void add(E e) {} public int hashCode() { return 1; } }
    interface Rule { int step(); }
    class Twice implements Rule { public int step() { return 2; } }
    public class T extends Base<String> {
      private static class Hidden {}
      public class Handle { public void drop() {} }
      public T(Rule rule) { grow(); }
      public void add(String s) {}
      public java.util.Iterator<Handle> handles() { return null; }
      public Hidden take(Hidden h) { return h; }
      public Hidden give() { return null; }
      void grow() {}
      void clear() {}
      protected void hook() {}
    })");
  callers::Api api(path, {"T", "T$Handle", "T$Hidden"}, callers::Access::package,
                   {"Base", "Rule", "Twice"});
  const callers::Members all = callers::members_around(api, "T");
  using Names = std::set<std::string>;
  EXPECT_EQ(all.of_types.at("T"),
            (Names{"T.<init>(LRule;)V", "T.add(Ljava/lang/String;)V", "T.clear()V",
                   "T.give()LT$Hidden;", "T.handles()Ljava/util/Iterator;", "T.size"}));
  EXPECT_EQ(all.of_types.at("T$Handle"), Names{"T$Handle.drop()V"});
  EXPECT_TRUE(all.of_types.at("java/util/Iterator").contains("java/util/Iterator.hasNext()Z"));
  EXPECT_FALSE(all.of_types.contains("T$Hidden"));
  EXPECT_EQ(all.producers.at("Rule"), Names{"Twice.<init>()V"});
  EXPECT_EQ(all.of_types.at("Twice"), Names{"Twice.step()I"});
  EXPECT_FALSE(all.producers.contains("T$Handle"));
  EXPECT_FALSE(all.is_cut);
}

}  // namespace
}  // namespace heapsum::testing::many_classes_test
