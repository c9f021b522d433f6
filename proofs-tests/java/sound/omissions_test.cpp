// SPDX-License-Identifier: Apache-2.0
// What an analysis leaves out never supports exit code 0 in silence: it is explored, open, or named as a trusted fact.
#include <string>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::omissions_test {
namespace {

class Omissions : public ::testing::Test {
 protected:
  [[nodiscard]] ToolRun run(const std::string& words) const {
    return folder_.run("heapsum " + words + " -j 1 --timeout 0 --max-work 1000000");
  }
  [[nodiscard]] ToolRun checked(const std::string& source, const std::string& options) const {
    folder_.write("S.java", "import java.util.*;\n" + source);
    return run("check S.java " + options);
  }
  /// The versions differ in what stands for the sign #.
  [[nodiscard]] ToolRun compared(const std::string& source, const std::string& before,
                                 const std::string& after, const std::string& options) const {
    const std::size_t at = source.find('#');
    folder_.write("old/S.java",
                  "import java.util.*;\n" + std::string(source).replace(at, 1, before));
    folder_.write("new/S.java",
                  "import java.util.*;\n" + std::string(source).replace(at, 1, after));
    return run("equiv old new " + options);
  }

  InputFolder folder_;
};

TEST_F(Omissions, AHiddenEffectBehindAMethodOfTheJdkReachesItsCaller) {
  HS_NEEDS_JDK();
  const std::string clock =
      "class Clock { static int now; static Tick tick() { return new Tick(); }"
      " static Runnable job() { return tick(); } static Object any() { return tick(); }"
      " static class Tick implements Runnable { public void run() { now = #; }"
      " public int hashCode() { run(); return 0; } } }";
  for (const char* use : {"Clock.job().run();", "Objects.hashCode(Clock.any());",
                          "new HashSet<Object>().add(Clock.any());"}) {
    const std::string source =
        clock + " public class S { public static int after() { " + use + " return Clock.now; } }";
    const ToolRun found = compared(source, "1", "2", "--compare result --replay off");
    EXPECT_TRUE(ends(found, 10, "S.after")) << use;
  }
}

TEST_F(Omissions, AWriteInALambdaMakesItsMethodAWriter) {
  HS_NEEDS_JDK();
  for (const char* body : {"all.forEach(p -> total += p);", "all.forEach(this::take);",
                           "all.removeIf(p -> (total += p) < 0);"}) {
    folder_.write("S.java", std::string("public class S { private int total;"
                                        " private void take(int p) { total += p; }"
                                        " public int share() { return 100 / (total - 1); }"
                                        " public void add(java.util.List<Integer> all) { ") +
                                body + " } }");
    EXPECT_TRUE(ends(run("scan S.java"), 10, "division by zero")) << body;
  }
}

TEST_F(Omissions, AnAssertionWithEffectsIsNamedAndOneWithoutIsNot) {
  HS_NEEDS_JDK();
  const auto with = [&](const std::string& statement) {
    return checked(
        "public class S { public static int of() { int n = 0; int[] a = {0};"
        " List<Integer> all = new ArrayList<>(); " +
            statement + " } }",
        "--replay off");
  };
  for (const char* statement :
       {"assert all.add(1); return all.get(0);", "assert ++n > 0; return 1 / n;",
        "assert (a[0] = 1) > 0; return 1 / a[0];"})
    EXPECT_TRUE(ends(with(statement), 0, "assertions: assertions are enabled in S")) << statement;
  const ToolRun plain = with("assert n == 0 : all.toString(); return n;");
  EXPECT_EQ(plain.exit_code, 0);
  EXPECT_FALSE(says(plain, "assertions:")) << plain.out;
}

TEST_F(Omissions, ACallThatMovesIntoAnAssertionIsEquivalentOnlyWithAssertionsOn) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(
      ends(compared("public class S { private int n; private boolean book() { n++; return true; }"
                    " public int take() { # book(); return n; } }",
                    "", "assert", "--replay off"),
           0, "assertions are enabled"));
}

TEST_F(Omissions, AChangeOfStructureNamesOpenIteratorsAndAChangeOfAnElementDoesNot) {
  HS_NEEDS_JDK();
  const std::string source =
      "public class S { public static void put(ArrayList<Integer> all, int n) {"
      " if (all == null || all.isEmpty()) return; int last = all.size() - 1; # } }";
  const std::string options = "--accept k,unwind,arrays --replay off";
  EXPECT_TRUE(ends(compared(source, "all.set(last, n);", "all.remove(last); all.add(n);", options),
                   0, "no-open-iterators"));
  const ToolRun plain =
      compared(source, "all.set(last, n);", "all.set(all.size() - 1, n);", options);
  EXPECT_EQ(plain.exit_code, 0);
  EXPECT_FALSE(says(plain, "no-open-iterators")) << plain.out;
}

TEST_F(Omissions, AFieldThatOnlyOneVersionHasIsTrustedToStayUnread) {
  HS_NEEDS_JDK();
  const std::string source = "public class S { private int id; # public int id() { return id; } }";
  const std::string fact = "no code outside the versions reads S.spare by reflection";
  EXPECT_TRUE(ends(compared(source, "private int spare;", "", "--replay off"), 0, fact));
  EXPECT_TRUE(ends(compared(source, "", "private Object spare;", "--replay off"), 0, fact));
}

TEST_F(Omissions, LawfulElementsLeaveRoomForTheObjectsThatTheClassStores) {
  HS_NEEDS_JDK();
  for (const auto& [field, cell] :
       {std::pair("Object last", "last"), std::pair("Object[] last = new Object[1]", "last[0]")}) {
    const std::string source =
        std::string(
            "public class S<T> { private static final class Node<T> { T item; }"
            " private Node<T> head; private ") +
        field + "; public void push(T t) { head = new Node<>(); head.item = t; " + cell +
        " = head; } public int cost(int n) { return head != null && " + cell +
        " == head ? 100 / n : 0; } }";
    EXPECT_TRUE(ends(checked(source, "--entry cost --elements lawful --replay off"), 10,
                     "division by zero"))
        << field;
  }
}

TEST_F(Omissions, ALambdaThatACallerGetsIsCheckedOnEachRoute) {
  HS_NEEDS_JDK();
  const auto with = [&](const std::string& body) {
    return nlohmann::json::parse(
        checked(
            "import java.util.function.*; public class S {\n"
            " public static final IntUnaryOperator F = n -> " +
                body +
                ";\n"
                " public static Comparator<Integer> order() { return Comparator.comparingInt(n -> "
                "n == null ? 0 : " +
                body +
                "); }\n"
                " public static IntUnaryOperator[] all() { return new IntUnaryOperator[] {n -> " +
                body + "}; } }",
            "--replay off --format json")
            .out);
  };
  EXPECT_EQ(with("100 / n")["defects"].size(), 3U);
  EXPECT_EQ(with("100 / (n | 1)")["verdict"], "safe");
}

TEST_F(Omissions, AFailureOfALambdaThatNoCallerGetsIsAGap) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(ends(
      checked("import java.util.stream.*; public class S {"
              " public static int of() { return Stream.of(\"a\").collect(Collectors.toCollection("
              "() -> new TreeSet<String>((a, b) -> a.length() - b.length()))).size(); }"
              " public static List<String> all() { return "
              "Stream.of(\"a\").collect(Collectors.toList()); } }",
              "--replay off"),
      5, "no caller is known to get this function"));
}

TEST_F(Omissions, OnlyTheMethodsThatAnEditedOverrideFlowsToGetRows) {
  HS_NEEDS_JDK();
  const std::string source =
      "public class S { public static class Key { public int hashCode() { return #; } }"
      " public static int of(Key k) { return Objects.hashCode(k); }"
      " public static int sum(List<String> all) { Thread.yield(); return all.hashCode(); } }";
  const ToolRun found = compared(source, "1", "2", "--replay off");
  EXPECT_TRUE(ends(found, 10, "S.of"));
  EXPECT_FALSE(says(found, "S.sum")) << found.out;
}

TEST_F(Omissions, SeededCallsGiveASecondOpinionOnLawfulElements) {
  HS_NEEDS_JDK();
  folder_.write("S.java",
                "public class S<T> { private int n; public void add(T t) { n++; }"
                " public int of() { new Thread(); return 1 / (n - 1); } }");
  EXPECT_TRUE(ends(folder_.run("HEAPSUM_SECOND_OPINION=on heapsum check S.java --elements lawful "
                               "--timeout 0 --max-work 1000000"),
                   10, ".add("));
}

TEST_F(Omissions, ALawfulElementIsComparedOnlyWithElements) {
  HS_NEEDS_JDK();
  for (const char* other : {"this", "new int[0].length", "\"a\""}) {
    const std::string source =
        std::string(
            "public class S<K extends Comparable> { @SuppressWarnings(\"unchecked\")"
            " public boolean beats(K key) { return key != null && key.compareTo(") +
        other + ") > 0; } }";
    EXPECT_TRUE(ends(checked(source, "--elements lawful --replay off"), 5, "not an element"))
        << other;
  }
}

}  // namespace
}  // namespace heapsum::testing::omissions_test
