// SPDX-License-Identifier: Apache-2.0
// What `check --inputs built` says of a class with members at its edge (docs/reference/java-commands.md).
#include <string>
#include <vector>

#include <fmt/format.h>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"
#include "json_schema.hpp"

namespace heapsum::testing::covered_test {
namespace {

constexpr const char* kClosed = "No sequence of public calls fails";
constexpr const char* kClock = "public long m() { return System.nanoTime(); }";
constexpr const char* kView =
    "private final List<T> seen = new ArrayList<>(); public List<T> m() { return seen; }";

class Covered : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JDK(); }

  ToolRun check(const std::string& members, const std::string& options = "") {
    folder_.write("S.java", R"(import java.util.*;
import java.util.function.*;
public final class S<T extends Comparable<T>> {
  private static final class Cell<T> { T item; Cell<T> next; }
  private Cell<T> top; private int size;
  public void push(T t) { Cell<T> c = new Cell<>(); c.item = t; c.next = top; top = c; size++; }
  public T second() { return size < 2 ? null : top.next.item; }
)" + members + "}");
    return folder_.run(
        "heapsum check S.java --second-opinion off -j 1 --timeout 0 --max-work 3000000 " + options);
  }

  InputFolder folder_;
};

struct Case {
  const char* name;
  std::string members;
  int exit_code;
  const char* words;
  const char* options = "";
};

void PrintTo(const Case& c, std::ostream* out) { *out << c.name; }

class CoveredMember : public Covered, public ::testing::WithParamInterface<Case> {};

TEST_P(CoveredMember, DecidesTheClass) {
  const Case& c = GetParam();
  EXPECT_TRUE(
      ends(check(c.members, std::string("--inputs built ") + c.options), c.exit_code, c.words));
}

/// A queue in an array of eight, whose growth copies so many elements.
std::string with_growth(const std::string& copied) {
  return fmt::format(R"(private Object[] all = new Object[8]; private int n;
public void add(T t) {{ if (size > 0) return; if (n == all.length) {{ Object[] more = new Object[2 * n]; System.arraycopy(all, 0, more, 0, {}); all = more; }} all[n++] = t; }}
public int hash() {{ int h = 0; for (int i = 0; i < n; i++) h ^= all[i].hashCode(); return h; }})",
                     copied);
}

// clang-format off
const std::vector<Case> kCases = {
    {"Consumer", "public void m(Consumer<T> f) { for (Cell<T> c = top; c != null; c = c.next) f.accept(c.item); }", 0, "trusted: lawful-callbacks"},
    {"Predicate", "public void m(Predicate<T> f) { if (top != null && f.test(top.item)) { top = top.next; size--; } }", 0, kClosed},
    {"WrongPredicate", "public void m(Predicate<T> f) { if (top != null && f.test(top.item)) top = top.next; }", 10, "s.second()"},
    {"ResultOfFunction", "public int m(IntSupplier f) { return 7 / (f.getAsInt() - size); }", 10, "division by zero"},
    {"NullOfFunction", "public void m(UnaryOperator<T> f) { if (top != null && f.apply(top.item) == null) { top = top.next; size--; } }", 0, "no callback returns it"},
    {"NodeForCallback", "public void m(Consumer<Object> f) { if (top != null) f.accept(top); }", 5, "passes an object of its own"},
    {"Format", R"(public String m(int n) { return String.format("%2$d of %1$s%n", top == null ? "" : top.item, n); })", 0, kClosed},
    {"WrongFormat", R"(public String m() { return size == 3 ? String.format("%d of %d", size) : ""; })", 5, "3 of 4 members"},
    {"ShorterConversion", R"(public String m() { return String.format("%b", "enabled-flag").substring(8); })", 5, "3 of 4 members"},
    {"OrderAfterInsertion", "public void m(T a, T b, T c) { Set<T> s = new HashSet<>(); s.add(a); s.add(b); T last = null; for (T t : s) last = t; if (s.add(c)) { for (T t : s) last = t; assert last == c || s.size() < 3; } }", 10, "s.m("},
    {"ArrayOfElements", "private Object[] all = new Object[2]; private int n; public void add(T t) { if (size > 0) return; if (n == all.length) all = Arrays.copyOf(all, 2 * n); all[n++] = t; } public boolean hasNull() { for (int i = 0; i < n; i++) if (all[i] == null) { n = i; return true; } return false; }", 0, "elements in an array"},
    {"Join", R"(public String m() { List<String> all = new ArrayList<>(); for (Cell<T> c = top; c != null; c = c.next) all.add("" + c.item); return String.join(", ", all); })", 0, kClosed},
    {"AnyOrder", "public int m(T a, T b) { Set<T> s = new HashSet<>(); s.add(a); s.add(b); int n = 0; for (T t : s) n++; return 7 / n; }", 0, kClosed},
    {"ConsistentOrder", "public void m(T t) { if (top != null && t.compareTo(top.item) == 0) assert t.equals(top.item); }", 0, "trusted: consistent-order"},
    {"IteratorOfJdk", "private final List<T> seen = new LinkedList<>(); public void see(T t) { if (size == 0 && seen.size() < 2) seen.add(t); } public Iterator<T> m() { return seen.iterator(); }", 0, "careful-iteration"},
    {"RemovalByIteratorOfJdk", "private final List<T> seen = new LinkedList<>(); private boolean has; public void see(T t) { if (!has) has = seen.add(t); } public Iterator<T> m() { return seen.iterator(); } public T first() { return has ? seen.get(0) : null; }", 10, "iterator.remove();"},
    {"Growth", with_growth("n"), 0, kClosed},
    {"WrongGrowth", with_growth("n - 1"), 10, "s.hash()"},
    {"WriteBeyondTheLargestBound", "private Cell<T> spare; public void m(T t) { push(t); if (size > 20) spare = top; } public int n() { return 7 / (spare == null ? 1 : 0); }", 10, "s.n()"},
    {"LeastCapacity", "private int[] a = {0}; public void m(int n) { if (n > 8) a = new int[n]; } public int first() { return a[0]; }", 0, "or the least possible"},
    {"PartialClaim", kView, 5, "No sequence of these 3 of 4 members fails up to 5 S.Cell objects"},
    {"OptionToCopy", kView, 5, "add --exclude m\n"},
    {"Excluded", kView, 0, "may be missing, since the search does not follow S.m()", "--exclude m"},
    {"ExcludedFailure", "public int m() { return 7 / size; }", 0, "threads, S.m()", "--exclude m"},
    {"ExcludedWriter", "public void m() { top = null; }", 10, "s.second()", "--exclude m"},
    {"ExcludedHelper", "public void m() { cut(); } private void cut() { if (size == 100) top = null; }", 0, "threads, S.cut", "--exclude S.cut"},
    {"Clock", kClock, 5, "use heapsum scan"},
    {"Characters", "public char m(String s) { return s.isEmpty() ? 'a' : s.charAt(0); }", 5, "use heapsum scan"},
    {"ImmutableConstant", "public int m() { return Unit.ONE.n(); } } record Unit(int n) { static final Unit ONE = new Unit(1);", 0, kClosed},
    {"TooLargeFromTheStart", "{ for (int n = 0; n < 30; n++) { Cell<T> c = new Cell<>(); c.next = top; top = c; } }", 5, "a new object has more than"},
};
// clang-format on
INSTANTIATE_TEST_SUITE_P(Covered, CoveredMember, ::testing::ValuesIn(kCases),
                         [](const auto& one) { return std::string(one.param.name); });

TEST_F(Covered, JsonHasTheMembersAndThePatterns) {
  const nlohmann::json report =
      nlohmann::json::parse(check(kView, "--inputs built --format json").out);
  EXPECT_EQ(JsonSchema("check.schema.json").complaint(report), "");
  const nlohmann::json& search = report.at("methods").at(0).at("state_search");
  EXPECT_EQ(search.at("covered").at("members"),
            nlohmann::json({"S.push(Comparable)", "S.second()", "new S()"}));
  EXPECT_EQ(search.at("to_exclude"), nlohmann::json({"m"}));
}

TEST_F(Covered, ThePlainMembersAreCoveredAlthoughTheWorkRunsOut) {
  const ToolRun found = check(
      "public void m(List<T> a, List<T> b, List<T> c, List<T> d) { for (T t : a) if (b.contains(t) "
      "&& c.contains(t) && !d.contains(t)) for (Cell<T> x = top; x != null; x = x.next) if "
      "(x.item.compareTo(t) < 0) x.item = t; }",
      "--inputs built");
  EXPECT_TRUE(ends(found, 5, "limit on work"));
  EXPECT_TRUE(says(found, "No sequence of these 3 of 4 members fails up to 5")) << found.out;
}

TEST_F(Covered, HandlesWithOnlyGettersDoNotMultiplyTheStates) {
  const auto states = [&](const std::string& result) {
    const ToolRun found = check(
        "public static final class Mark { private final int n; private Mark(int n) { this.n = n; } "
        "public int n() { return n; } } private final Mark own = new Mark(0); public Mark m() { "
        "return " +
            result + "; }",
        "--inputs built --format json");
    EXPECT_EQ(found.exit_code, 0) << found.out;
    return nlohmann::json::parse(found.out).at("methods").at(0).at("state_search").at("states");
  };
  EXPECT_EQ(states("new Mark(size)"), states("null"));
}

TEST_F(Covered, TheDefaultCheckRecommendsTheOptionOnlyWithinItsScope) {
  EXPECT_TRUE(says(check("", "--entry second"), "--inputs built checks"));
  const ToolRun found = check(kClock, "--entry second");
  EXPECT_TRUE(ends(found, 10, "heapsum scan tries"));
  EXPECT_FALSE(says(found, "--inputs built")) << found.out;
}

TEST_F(Covered, NothingIsExcusedUnlessTheUserHasExcusedIt) {
  const ToolRun found =
      check("public static String m(String s) { return s.substring(0, s.indexOf('.')); }",
            "--inputs built");
  EXPECT_TRUE(ends(found, 10, "StringIndexOutOfBounds"));
  EXPECT_FALSE(says(found, "excused")) << found.out;
  EXPECT_FALSE(says(found, "  where ")) << found.out;
}

}  // namespace
}  // namespace heapsum::testing::covered_test
