// SPDX-License-Identifier: Apache-2.0
// The commands agree on what a caller can do, and on whose fault an exception is (docs/decisions/0032-one-caller.md).
#include <string>
#include <vector>

#include <fmt/format.h>

#include "../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::agreement_test {
namespace {

struct Spelling {
  const char* name;
  std::string source;
};

void PrintTo(const Spelling& s, std::ostream* out) { *out << s.name; }
std::string name_of(const ::testing::TestParamInfo<Spelling>& info) { return info.param.name; }

class Agreement : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JUNIT(); }

  void write(const std::string& file, const std::string& source) {
    folder_.write(file, "import java.util.*;\n" + source);
  }
  ToolRun run(const std::string& words, int work = 1'000'000) {
    return folder_.run(fmt::format(
        "unset HEAPSUM_SECOND_OPINION; heapsum {} -j 1 --timeout 0 --max-work {}", words, work));
  }

  InputFolder folder_;
};

class OfSpelling : public Agreement, public ::testing::WithParamInterface<Spelling> {};

// Each yields the cells of a stack. {0} is the body of its move, and {1} that of its test.
// clang-format off
const std::vector<Spelling> kIterators = {
    {"Iterator", "public Iterator<Integer> all() {{ return new Iterator<Integer>() {{ Cell at = top; public boolean hasNext() {{ {1} }} public Integer next() {{ {0} }} }}; }}"},
    {"OfInt", "public PrimitiveIterator.OfInt all() {{ return new PrimitiveIterator.OfInt() {{ Cell at = top; public boolean hasNext() {{ {1} }} public int nextInt() {{ {0} }} }}; }}"},
    {"Enumeration", "public Enumeration<Integer> all() {{ return new Enumeration<Integer>() {{ Cell at = top; public boolean hasMoreElements() {{ {1} }} public Integer nextElement() {{ {0} }} }}; }}"},
    {"Backwards", "public ListIterator<Object> all() {{ return new ListIterator<Object>() {{ Cell at = top; public boolean hasPrevious() {{ {1} }} public Object previous() {{ {0} }} public boolean hasNext() {{ return false; }} public Object next() {{ throw new NoSuchElementException(); }} public int nextIndex() {{ return 0; }} public int previousIndex() {{ return 0; }} public void remove() {{ throw new UnsupportedOperationException(); }} public void set(Object n) {{ throw new UnsupportedOperationException(); }} public void add(Object n) {{ throw new UnsupportedOperationException(); }} }}; }}"},
    {"PublicClass", "public Cursor all() {{ return new Cursor(); }} public final class Cursor implements Iterator<Integer> {{ private Cell at = top; private Cursor() {{ }} public boolean hasNext() {{ {1} }} public Integer next() {{ {0} }} }}"},
};
// clang-format on

class IteratorKinds : public OfSpelling {
 protected:
  void write_stack(const std::string& version, const std::string& move) {
    write(version + "/S.java",
          "public final class S {\nprivate static final class Cell { int n; Cell next; }\n"
          "private Cell top;\n"
          "public void add(int n) { Cell c = new Cell(); c.n = n; c.next = top; top = c; }\n" +
              fmt::format(fmt::runtime(GetParam().source), move, "return at != null;") + "\n}");
  }
};

constexpr const char* kMove = "int n = at.n; at = at.next; return n;";

TEST_P(IteratorKinds, NoCommandMovesAnExhaustedIterator) {
  write_stack("old", kMove);
  write_stack("new", std::string("if (at == null) throw new NoSuchElementException(); ") + kMove);
  EXPECT_TRUE(ends(run("scan old"), 0, "no bug found"));
  EXPECT_TRUE(ends(run("check old/S.java --inputs built"), 0, "careful-iteration"));
  EXPECT_TRUE(ends(run("equiv old/S.java new/S.java --inputs built"), 0, "careful-iteration"));
}

TEST_P(IteratorKinds, EachCommandSeesAMoveThatFailsAfterItsTest) {
  write_stack("old", kMove);
  write_stack("new", "int n = at.n; at = at.next.next; return n;");
  EXPECT_TRUE(ends(run("scan new"), 10, "null dereference"));
  EXPECT_TRUE(ends(run("check new/S.java --inputs built"), 10, "null dereference"));
  EXPECT_TRUE(ends(run("equiv old/S.java new/S.java --inputs built"), 10, "NullPointerException"));
}

INSTANTIATE_TEST_SUITE_P(Agreement, IteratorKinds, ::testing::ValuesIn(kIterators), name_of);

// clang-format off
const std::vector<Spelling> kMethods = {
    {"Declared", "public class S { public int width() { return 8; } public int share(int parts) { return 100 / parts; } }"},
    {"Inherited", "abstract class Base { public int share(int parts) { return 100 / parts; } } public class S extends Base { public int width() { return 8; } }"},
    {"Default", "interface Base { default int share(int parts) { return 100 / parts; } } public class S implements Base { public int width() { return 8; } }"},
};
// clang-format on

class MethodKinds : public OfSpelling {};

TEST_P(MethodKinds, EachCommandCallsTheMethod) {
  write("S.java", GetParam().source);
  EXPECT_TRUE(ends(run("scan S.java"), 10, "share(0)"));
  EXPECT_TRUE(ends(run("check S.java --fail-on bug"), 10, "share(0)"));
  EXPECT_TRUE(ends(run("check S.java --inputs built"), 10, "share(0)"));
  EXPECT_TRUE(ends(run("testgen S.java -o tests"), 0, "S.share: 2 tests, 1 of them of defects"));
}

INSTANTIATE_TEST_SUITE_P(Agreement, MethodKinds, ::testing::ValuesIn(kMethods), name_of);

// clang-format off
const std::vector<Spelling> kRefusals = {
    {"own", "public int own() { if (all.isEmpty()) throw new IllegalStateException(); return 1; }"},
    {"checked", "public int checked(int i) { return Objects.checkIndex(i, all.size()); }"},
    {"supplied", "public String supplied() { return Optional.ofNullable(all.peek()).orElseThrow(() -> new IllegalStateException()); }"},
    {"documented", "/** @throws ArithmeticException if it is empty */\npublic int documented() { return 100 / all.size(); }"},
    {"declared", "public int declared() throws ArithmeticException { return 100 / all.size(); }"},
    {"listIndex", "public String listIndex(int i) { return all.get(i); }"},
    {"arrayIndex", "private final int[] two = {1, 2}; public int arrayIndex(int i) { return two[i]; }"},
    {"length", "public int[] length(int n) { return new int[n]; }"},
    {"empty", "public String empty() { return all.getFirst(); }"},
};
// clang-format on

std::string with_refusals() {
  std::string all =
      "public class S {\nprivate final LinkedList<String> all = new LinkedList<>();\n"
      "public void add(String s) { all.add(Objects.requireNonNull(s)); }\n";
  for (const Spelling& one : kRefusals) all += one.source + "\n";
  return all;
}

TEST_F(Agreement, NoCommandCallsOneOfNineRefusalsADefect) {
  write("S.java", with_refusals() + "}");
  EXPECT_TRUE(ends(run("scan S.java"), 0, "no bug found"));
  const ToolRun checked = run("check S.java --inputs built", 4'000'000);
  const ToolRun made = run("testgen S.java -o tests", 2'000'000);
  EXPECT_FALSE(says(made, "of defects")) << made.out;
  for (const Spelling& one : kRefusals) {
    EXPECT_TRUE(ends(checked, 0, fmt::format("S.{} refuses with", one.name)));
    const std::size_t line = made.out.find(fmt::format("S.{}: ", one.name));
    EXPECT_LT(made.out.find("of refusals", line), made.out.find('\n', line)) << made.out;
  }
}

TEST_F(Agreement, TestgenCountsANullArgumentApartAsScanDoes) {
  write("S.java", "public class S { public static int size(int[] a) { return a.length; } }");
  EXPECT_TRUE(ends(run("scan S.java --show null", 200'000), 0, "null argument"));
  for (const std::string how : {"", " --replay off"})
    EXPECT_TRUE(ends(run("testgen S.java -o tests" + how), 0, "1 of them of null arguments"));
}

TEST_F(Agreement, OrElseThrowRefusesWithASupplierAndIsGetWithoutOne) {
  const auto scanned = [&](const std::string& supplier) {
    write("S.java",
          "public class S { private Integer n; public void set(int v) { n = v; }\n"
          "public int twice() { return 2 * Optional.ofNullable(n).orElseThrow(" +
              supplier + "); } }");
    return run("scan S.java", 200'000);
  };
  EXPECT_TRUE(ends(scanned("IllegalStateException::new"), 0, "no bug found"));
  EXPECT_TRUE(ends(scanned("() -> new NoSuchElementException()"), 0, "no bug found"));
  EXPECT_TRUE(ends(scanned(""), 10, "NoSuchElementException"));
  EXPECT_TRUE(ends(scanned("AssertionError::new"), 10, "s.twice()"));
}

/// Returns a list whose iterator has these members beside `at`.
std::string list_with(const std::string& members) {
  return "public class S { private final List<Integer> all = new ArrayList<>(); private int mod;\n"
         "public void add(int n) { all.add(n); mod++; }\n"
         "public Iterator<Integer> iterator() { return new Iterator<Integer>() { int at;\n" +
         members + " }; } }";
}

TEST_F(Agreement, AnOwnThrowInAPlainLoopIsABugForScanAndCheck) {
  write("S.java", list_with(R"(int seen = mod;
public boolean hasNext() { if (seen != mod) throw new ConcurrentModificationException(); return at < all.size(); }
public Integer next() { return all.get(at++); }
public void remove() { if (at == 0) throw new IllegalStateException(); all.remove(--at); mod++; })"));
  EXPECT_TRUE(ends(run("scan S.java"), 10, "ConcurrentModificationException"));
  EXPECT_TRUE(ends(run("check S.java --inputs built"), 10, "ConcurrentModificationException"));
}

TEST_F(Agreement, ADocumentedThrowInAPlainLoopIsABugOnlyIfItBlamesTheProtocol) {
  const auto checked = [&](const std::string& thrown) {
    write("S.java", list_with(fmt::format(R"(/** @throws {0} at a negative number */
public boolean hasNext() {{ if (at < all.size() && all.get(at) < 0) throw new {0}(); return at < all.size(); }}
public Integer next() {{ return all.get(at++); }})",
                                          thrown)));
    return run("check S.java --inputs built", 4'000'000);
  };
  EXPECT_TRUE(ends(checked("NumberFormatException"), 0, "refuses with NumberFormatException"));
  for (const char* thrown :
       {"NoSuchElementException", "IllegalStateException", "IndexOutOfBoundsException"})
    EXPECT_TRUE(ends(checked(thrown), 10, thrown));
}

TEST_F(Agreement, SeededCallsOfBuiltInputsRemoveOnlyAfterNext) {
  const std::string moves =
      "public boolean hasNext() { return at < all.size(); } public Integer next() { return "
      "all.get(at++); }\n";
  write("S.java", list_with(moves + "public void remove() { all.remove(--at); }"));
  EXPECT_TRUE(ends(run("check S.java --inputs built"), 0, "careful-iteration"));
  // The clock keeps the search of states out, and both a careless and a careful call fail at this line.
  write("S.java",
        list_with(moves + "public void remove() { System.nanoTime(); all.remove(at - 2); }"));
  EXPECT_TRUE(
      ends(run("check S.java --inputs built"), 10, "iterator.next();\n    iterator.remove();"));
}

TEST_F(Agreement, ScanDecidesAMoveWithoutATestByAskingHasNext) {
  const auto scanned = [&](const std::string& read) {
    write("S.java", R"(public class S implements Iterator<Integer> {
  private final int[] a = {1, 2};
  private int at;
  public boolean hasNext() { return at < 2; }
  public Integer next() { return at++; }
  public int last() { return at == 0 ? 0 : )" +
                        read + "; } }");
    return run("scan S.java");
  };
  EXPECT_TRUE(ends(scanned("a[at - 1]"), 0, "no bug found"));
  EXPECT_TRUE(ends(scanned("a[at]"), 10, "s.last()"));
}

TEST_F(Agreement, AProtectedConstructorIsUsedOnlyIfNothingPublicBuildsTheObject) {
  const auto scanned = [&](const std::string& other) {
    write("S.java", "public class S { private String name; protected S() { }\n" + other +
                        "\npublic int width() { return name.length(); } }");
    return run("scan S.java", 300'000);
  };
  EXPECT_TRUE(ends(scanned("public S(int n) { name = \"\"; }"), 0, "no bug found"));
  EXPECT_TRUE(
      ends(scanned("private S(int n) { name = \"\"; } public static S of() { return new S(1); }"),
           0, "no bug found"));
  EXPECT_TRUE(ends(scanned("public S(UUID id) { name = \"\"; }"), 0, "no bug found"));
  EXPECT_TRUE(ends(scanned("public S(S other) { name = other.name; }"), 10, "s.width()"));
  EXPECT_TRUE(ends(scanned(""), 10, "s.width()"));
}

TEST_F(Agreement, AProtectedConstructorIsScannedItselfAndBuildsWhatNoPublicOneCan) {
  write(
      "S.java",
      "public class S { private int n; public S() { } protected S(int parts) { n = 9 / parts; } }");
  EXPECT_TRUE(ends(run("scan S.java", 300'000), 10, "new S(0)"));
  write("S.java",
        "public class S { private static final class Key { } private int n; protected S() { }\n"
        "public S(Key key) { n = key.hashCode(); } public int share(int k) { return 9 / k; } }");
  EXPECT_TRUE(ends(run("scan S.java", 300'000), 10, "share(0)"));
}

TEST_F(Agreement, ToStringHidesAMethodOnlyInAPublicClass) {
  const auto scanned = [&](const std::string& access, const std::string& user) {
    write("S.java", access + " class S { private int count; void add() { count++; }\n" +
                        "int mean() { return 9 / count; }\npublic String " + user +
                        R"(() { return count == 0 ? "" : "" + mean(); } })");
    return run("scan S.java", 300'000);
  };
  EXPECT_TRUE(ends(scanned("", "toString"), 10, "s.mean()"));
  EXPECT_TRUE(ends(scanned("public", "toString"), 0, "no bug found"));
  EXPECT_TRUE(ends(scanned("", "describe"), 0, "no bug found"));
}

}  // namespace
}  // namespace heapsum::testing::agreement_test
