// SPDX-License-Identifier: Apache-2.0
// equiv --inputs built (docs/reference/java-commands.md).
#include <string>
#include <vector>

#include <fmt/format.h>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"
#include "json_schema.hpp"

namespace heapsum::testing::built_pairs_test {
namespace {

constexpr const char* kAlike = "No sequence of public calls differs";
constexpr const char* kOnJvm = "on a Java virtual machine";

/// The old version links cells, and the new one has a list. Both have `count` and `at`, with the oldest element at 0.
class BuiltPairs : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JDK(); }

  void write(const std::string& was, const std::string& now) {
    const std::string head =
        "import java.util.*;\nimport java.util.function.*;\npublic class S<T> {\n";
    folder_.write("old/S.java",
                  head + R"(private static final class Cell<T> { T item; Cell<T> next; }
private Cell<T> top; private int size;
public void push(T t) { Cell<T> c = new Cell<>(); c.item = t; c.next = top; top = c; size++; }
public T pop() { if (top == null) throw new IllegalStateException(); T t = top.item; top = top.next; size--; return t; }
private int count() { return size; }
private T at(int i) { Cell<T> c = top; for (int n = size - 1; n > i; n--) c = c.next; return c.item; }
)" + was + "}");
    folder_.write("new/S.java", head + R"(private final List<T> all = new LinkedList<>();
public void push(T t) { all.add(t); }
public T pop() { if (all.isEmpty()) throw new IllegalStateException("empty"); return all.remove(all.size() - 1); }
private int count() { return all.size(); }
private T at(int i) { return all.get(i); }
)" + now + "}");
  }

  /// No walks hide what the search answers.
  ToolRun compare(const std::string& options = "--second-opinion off") {
    return folder_.run(
        "unset HEAPSUM_SECOND_OPINION; heapsum equiv old new --inputs built -j 1 --timeout 0 "
        "--max-work 3000000 " +
        options);
  }

  InputFolder folder_;
};

struct Case {
  const char* name;
  std::string was, now;
  int exit_code;
  const char* words;
  const char* options = "";
};

void PrintTo(const Case& c, std::ostream* out) { *out << c.name; }

class BuiltPair : public BuiltPairs, public ::testing::WithParamInterface<Case> {};

TEST_P(BuiltPair, IsDecided) {
  const Case& c = GetParam();
  write(c.was, c.now);
  const ToolRun found = compare(std::string("--second-opinion off ") + c.options);
  EXPECT_TRUE(ends(found, c.exit_code, c.words));
  EXPECT_FALSE(says(found, "Heapsum")) << found.out;
}

std::string each(const std::string& head, const std::string& body, const std::string& tail,
                 int first = 0) {
  return fmt::format("{} for (int i = {}; i < count(); i++) {} {}", head, first, body, tail);
}

std::string own_iterator(const std::string& test) {
  return "public Iterator<T> m() { return new Iterator<T>() { int i; public boolean hasNext() { "
         "return " +
         test +
         "; } public T next() { if (!hasNext()) throw new NoSuchElementException(); return "
         "at(i++); } }; }";
}

std::string by_order(const std::string& order) {
  return "private Comparator<T> own; public S(Comparator<T> own) { this.own = own; } public "
         "boolean m(Comparator<T> other) { "
         "return count() > 1 && " +
         order + ".compare(at(0), at(1)) < 0; }";
}

/// The result has a class that is the same in both versions, and uses a helper.
std::string reading(const std::string& value, const std::string& scaled,
                    const std::string& constant = "") {
  return fmt::format(
      "public IntSupplier m() {{ return new View(); }} }} "
      "class View implements IntSupplier {{ public int getAsInt() {{ return {}; }} }} "
      "class Scale {{ {} int of(int n) {{ return {}; }}",
      value, constant, scaled);
}

std::string throwing_base(int base) {
  return fmt::format(
      "private static int base; public static class E extends RuntimeException {{ private E() {{ "
      "}} "
      "public int code() {{ return base; }} }} public void m() {{ base = {}; throw new E(); }}",
      base);
}

std::string view(const std::string& supertypes) {
  return "public View m() { return new View(); } public static class View " + supertypes +
         " { public Iterator<Object> iterator() { throw new UnsupportedOperationException(); } }";
}

const std::string kCopy =
    each("public List<T> m() { List<T> r = new ArrayList<>();", "r.add(at(i));", "return r; }");
const std::string kText = each(R"(public String m() { String s = "[";)",
                               R"(s += (i > 0 ? ", " : "") + at(i);)", R"(return s + "]"; })");
const std::string kHits =
    "private int hits; public void hit() { hits++; } public int hits() { return hits; }";

// clang-format off
const std::vector<Case> kPairs = {
    {"LinksAndList", "", "", 0, kAlike},
    {"WrongNumber", "public int m() { return count(); }", "public int m() { return count() & 3; }", 10, "result: 4 → 0"},
    {"WrongElement", "public T m() { return count() > 2 ? at(1) : null; }", "public T m() { return count() > 2 ? at(0) : null; }", 10, kOnJvm},
    {"LeastElement", "public static <K extends Comparable<K>> K m(S<K> s) { return s.count() < 2 ? null : s.at(0).compareTo(s.at(1)) <= 0 ? s.at(0) : s.at(1); }", "public static <K extends Comparable<K>> K m(S<K> s) { return s.count() < 2 ? null : s.at(0).compareTo(s.at(1)) > 0 ? s.at(0) : s.at(1); }", 10, kOnJvm},
    {"OtherException", "public void m() { throw new IllegalStateException(); }", "public void m() { throw new NoSuchElementException(); }", 10, "throws NoSuchElementException"},
    {"FieldOfException", "public static class E extends RuntimeException { public int n; } public void m() { E e = new E(); e.n = count(); throw e; }", "public static class E extends RuntimeException { public int n; } public void m() { throw new E(); }", 5, "other fields"},
    {"MethodOfException", "public static class E extends RuntimeException { private E() { } public boolean retry() { return true; } } public void m() { throw new E(); }", "public static class E extends RuntimeException { private E() { } public boolean retry() { return false; } } public void m() { throw new E(); }", 5, "whose class has changed"},
    {"MethodOfResult", "public IntSupplier m() { return new Two(); } } class Two implements IntSupplier { public int getAsInt() { return 2; }", "public IntSupplier m() { return new Two(); } } class Two implements IntSupplier { public int getAsInt() { return 3; }", 10, "result: 2 → 3"},
    {"WiderHexadecimal", R"(public String m(int n) { return String.format("%x", -1); })", R"(public String m(int n) { return String.format("%x", -1L); })", 10, "ffffffffffffffff"},
    {"Factory", "public static <K> S<K> m() { return new S<>(); }", "public static <K> S<K> m() { return new S<>(); }", 0, kAlike},
    {"OrderOfEnum", "private enum Mode { OFF, ON } public Enum<?> m() { return Mode.ON; }", "private enum Mode { ON, OFF } public Enum<?> m() { return Mode.ON; }", 5, "S.m() may return another result"},
    {"CountersInStep", kHits, kHits, 0, "hits and modCount"},
    {"Sum", "private int left, most; public void fill(int n) { if (n > 0) left = most = n; } public boolean take() { return left > 0 && left-- > 0; }", "private int used, most; public void fill(int n) { if (n > 0) { most = n; used = 0; } } public boolean take() { return used < most && used++ >= 0; }", 5, "the fields left, most, used"},
    {"ResultBeyondTheBound", "public boolean m() { if (count() > 100) return true; return false; }", "public boolean m() { if (count() > 99) return true; return false; }", 5, "has code that never ran"},
    {"Copy", kCopy, "public List<T> m() { return new ArrayList<>(all); }", 0, kAlike},
    {"ShortCopy", kCopy, each("public List<T> m() { List<T> r = new ArrayList<>();", "r.add(at(i));", "return r; }", 1), 10, kOnJvm},
    {"LeakedList", kCopy, "public List<T> m() { return all; }", 5, "hands out a part of the state"},
    {"WrittenArgument", "public void m(int[] a) { }", "public void m(int[] a) { if (a.length > 1) a[1] = a[0]; }", 10, "new int[]"},
    {"Text", kText, each(R"(public String m() { StringBuilder b = new StringBuilder("[");)", R"(b.append(at(i)).append(", ");)", R"(if (count() > 0) b.setLength(b.length() - 2); return b.append(']').toString(); })"), 0, kAlike},
    {"Joiner", kText, each(R"(public String m() { StringJoiner j = new StringJoiner(", ", "[", "]");)", R"(j.add("" + at(i));)", "return j.toString(); }"), 0, kAlike},
    {"WrongText", kText, each(R"(public String m() { String s = "[";)", R"(s += (i > 1 ? ", " : "") + at(i);)", R"(return s + "]"; })"), 10, kOnJvm},
    {"Output", R"(public void m() { System.out.println("n " + count()); })", R"(public void m() { System.out.print("n "); System.out.println(count()); })", 0, kAlike},
    {"OtherStream", "public void m() { System.out.println(count()); }", "public void m() { System.err.println(count()); }", 5, "may print differently"},
    {"Callback", each("public void m(Consumer<T> f) {", "f.accept(at(i));", "}"), "public void m(Consumer<T> f) { all.forEach(f); }", 0, "lawful-callbacks"},
    {"MissedCallback", each("public void m(Consumer<T> f) {", "f.accept(at(i));", "}"), each("public void m(Consumer<T> f) {", "f.accept(at(i));", "}", 1), 5, "may call back differently"},
    {"Iterator", own_iterator("i < count()"), own_iterator("i != count()"), 0, "careful-iteration"},
    {"ShortIterator", own_iterator("i < count()"), own_iterator("i < Math.min(count(), 3)"), 10, "iterator.hasNext()"},
    {"RemovalByIteratorOfJdk", own_iterator("i < count()"), "public Iterator<T> m() { return all.iterator(); }", 5, "Iterator.remove() may end differently"},
    {"SameInstance", "public S<T> m() { return this; }", "public S<T> m() { return count() == 0 ? new S<>() : this; }", 5, "S.m() may return another result"},
    {"PublicField", "public int last; public void m() { last = count(); }", "public int last; public void m() { last = 0; }", 10, ".last"},
    {"StaticState", "private static int made; { made = 1; } public static int m() { return made; }", "private static int made; public static int m() { return made; }", 10, "S.m()"},
    {"Null", "public boolean m(T t) { return count() > 0 && t.equals(at(0)); }", "public boolean m(T t) { return count() > 0 && at(0).equals(t); }", 0, "differ for a caller who passes null"},
    {"RemovedMember", "public void m() { }", "", 5, "S.m() is only in the old version"},
    {"AddedMember", "", "public void m() { all.clear(); }", 0, "S.m()"},
    {"AddedOverride", "", "public boolean equals(Object o) { return true; }", 10, ".equals("},
    {"Excluded", "public int m() { return 1; }", "public int m() { return 2; }", 0, "threads, S.m", "--exclude m"},
    {"ExcludedWriter", "public void m() { }", "public void m() { all.clear(); }", 10, ".pop()", "--exclude m"},
    {"ClassOfArray", "public T[] m(T[] a) { return Arrays.copyOf(a, 0); }", "public T[] m(T[] a) { return (T[]) new Object[0]; }", 5, "S.m(Object[]) may return another result"},
    {"SetAsCollection", "public boolean m(Collection<T> c) { return count() > 0 && c.add(at(0)); }", "public boolean m(Collection<T> c) { if (count() > 0) c.add(at(0)); return count() > 0; }", 10, "LinkedHashSet"},
    {"IgnoredComparator", by_order("other"), by_order("own"), 10, "naturalOrder"},
    {"HelperOfResult", reading("new Scale().of(1)", "2 * n"), reading("new Scale().of(1)", "3 * n"), 10, "result: 2 → 3"},
    {"ConstantOfResult", reading("Scale.STEP", "n", "static final Integer STEP = 2;"), reading("Scale.STEP", "n", "static final Integer STEP = 3;"), 10, "result: 2 → 3"},
    {"UnchangedHelperOfResult", reading("new Scale().of(1)", "2 * n"), reading("new Scale().of(1)", "2 * n"), 0, kAlike},
    {"StaticStateOfException", throwing_base(1), throwing_base(2), 5, "whose class has changed"},
    {"FieldOfJdkException", R"(public void m() throws Exception { throw new java.text.ParseException("", count()); })", R"(public void m() throws Exception { throw new java.text.ParseException("", 0); })", 5, "other fields"},
    {"Suppressed", "public void m() { Error e = new Error(); e.addSuppressed(new Error()); throw e; }", "public void m() { throw new Error(); }", 5, "other fields"},
    {"StackTrace", "public void m() { new Error().printStackTrace(); }", "public void m() { }", 5, "may print differently"},
    {"SameStackTrace", "public void m() { new Error().printStackTrace(); }", "public void m() { new Error().printStackTrace(); }", 0, kAlike},
    {"DelimiterOfResult", R"(public StringJoiner m() { return new StringJoiner(",").add("n" + count()); })", R"(public StringJoiner m() { return new StringJoiner(";").add("n" + count()); })", 5, "S.m() may return another result"},
    {"InterruptFlag", "public void m() { Thread.currentThread().interrupt(); }", "public void m() { }", 5, "sets the interrupt flag"},
    {"GeneratorOfCaller", "public void m(Random r) { r.nextInt(); }", "public void m(Random r) { }", 5, "draws a number from the caller's Random"},
    {"LostInterfaceOfView", view("implements Iterable<Object>"), view(""), 5, "the interface Iterable of"},
    {"QueryThatNowWrites", own_iterator("i < count()") + "public int n() { return count(); }", "private int reads; public int n() { reads = 1; return count(); } public Iterator<T> m() { reads = 0; return new Iterator<T>() { int i; public boolean hasNext() { return reads == 0 && i < count(); } public T next() { if (i >= count()) throw new NoSuchElementException(); return at(i++); } }; }", 10, ".n();"},
    {"OtherOption", "", "", 1, "exclude each other", "--ignore-field size"},
};
// clang-format on
INSTANTIATE_TEST_SUITE_P(Pairs, BuiltPair, ::testing::ValuesIn(kPairs),
                         [](const auto& one) { return std::string(one.param.name); });

TEST_F(BuiltPairs, WalksKeepTheRulesForIteratorsAndNull) {
  write(own_iterator("i < count()") +
            "public boolean has(T t) { return count() > 0 && t.equals(at(0)); }",
        "public Iterator<T> m() { int n = count(); return new Iterator<T>() { int i; public "
        "boolean hasNext() { return i < n; } "
        "public T next() { return at(i++); } }; } public boolean has(T t) { return count() > 0 && "
        "at(0).equals(t); }");
  EXPECT_TRUE(ends(compare(""), 0, kAlike));
  EXPECT_EQ(folder_
                .run("unset HEAPSUM_SECOND_OPINION; heapsum equiv old new -j 1 --timeout 0 "
                     "--max-work 1000000")
                .exit_code,
            10);
}

TEST_F(BuiltPairs, AHiddenFieldOfAResultIsNotTakenForTheOneThatHidesIt) {
  write("public IntSupplier m() { return new Sub(1, 0); }",
        "public IntSupplier m() { return new Sub(0, 1); }");
  for (const std::string version : {"old", "new"})
    folder_.write(version + "/Sub.java", R"(class Base { int n; }
class Sub extends Base implements java.util.function.IntSupplier {
  int n;
  Sub(int own, int inherited) { n = own; super.n = inherited; }
  public int getAsInt() { return n; }
})");
  EXPECT_TRUE(ends(compare(), 5, "S.m() may return another result"));
}

TEST_F(BuiltPairs, ASuperclassAndAHelperMayBeExtracted) {
  const auto with = [&](const std::string& step) {
    folder_.write("old/p/S.java",
                  "package p; public class S { private int n; public void up() { if (n < 3) n++; } "
                  "public int get() { return n; } }");
    folder_.write(
        "new/p/S.java",
        "package p; public class S extends Base { public void up() { if (get() < 3) box.up(); } }");
    folder_.write("new/p/Base.java",
                  "package p; abstract class Base { final Box box = new Box(); public int get() { "
                  "return box.n; } }");
    folder_.write("new/p/Box.java",
                  "package p; final class Box { int n; void up() { n += " + step + "; } }");
    return compare();
  };
  EXPECT_TRUE(ends(with("1"), 0, kAlike));
  EXPECT_TRUE(ends(with("1 + n / 2"), 10, "result: 3 → 4"));
}

TEST_F(BuiltPairs, ADefaultMethodThatAnotherInterfaceNowGivesIsListedAsNotChecked) {
  const auto with = [&](const std::string& version, const std::string& type) {
    folder_.write(version + "/S.java",
                  "import java.util.*; public class S implements " + type + R"(<Object> {
  private int n;
  public int size() { return n; }
  public void clear() { n = 1; }
  public Iterator<Object> iterator() { return null; }
  public boolean isEmpty() { return true; }
  public boolean add(Object o) { return false; }
  public boolean remove(Object o) { return false; }
  public boolean contains(Object o) { return false; }
  public boolean containsAll(Collection<?> c) { return false; }
  public boolean addAll(Collection<?> c) { return false; }
  public boolean removeAll(Collection<?> c) { return false; }
  public boolean retainAll(Collection<?> c) { return false; }
  public Object[] toArray() { return null; }
  public <T> T[] toArray(T[] a) { return null; }
})");
  };
  with("old", "Iterable");
  with("new", "Collection");
  EXPECT_TRUE(ends(compare("--second-opinion off -v"), 0, "S.spliterator"));
}

TEST_F(BuiltPairs, AnotherSupertypeMustOfferTheSame) {
  const auto with = [&](const std::string& was, const std::string& now) {
    const std::string rest =
        R"( { private int n; public void up() { n = 1; } public java.util.Iterator<Object> iterator() { return null; } }
class A { public static int unit() { return 1; } }
class B { public static int unit() { return 2; } })";
    folder_.write("old/S.java", "public class S " + was + rest);
    folder_.write("new/S.java", "public class S " + now + rest);
    return compare();
  };
  EXPECT_TRUE(ends(with("implements Iterable<Object>", ""), 5,
                   "the interface Iterable of S is only in the old"));
  EXPECT_TRUE(ends(with("extends A", "extends B"), 5, "A.unit() may return another result"));
}

TEST_F(BuiltPairs, ADifferenceBecomesATestAndJsonHasTheSearch) {
  write("public int m() { return count(); }", "public int m() { return count() & 3; }");
  EXPECT_TRUE(ends(compare("--second-opinion off --tests out"), 10,
                   "passes on the old version and fails on the"));
  write("", "");
  const nlohmann::json report =
      nlohmann::json::parse(compare("--second-opinion off --format json").out);
  EXPECT_EQ(JsonSchema("equiv.schema.json").complaint(report), "");
  EXPECT_EQ(report.at("verdict"), "equivalent within bounds");
  EXPECT_GE(report.at("methods").at(0).at("state_search").at("nodes"), 5);
}

TEST_F(BuiltPairs, TheDefaultNamesTheOptionUnlessCallsDiffer) {
  const auto by_default = [&] {
    return folder_.run("heapsum equiv old new -j 1 --timeout 0 --max-work 1000000");
  };
  write("", "");
  EXPECT_TRUE(ends(by_default(), 5, "hint: --inputs built"));
  write("public int m() { return 1; }", "public int m() { return 2; }");
  const ToolRun different = by_default();
  EXPECT_EQ(different.exit_code, 10);
  EXPECT_FALSE(says(different, "--inputs built")) << different.out;
}

}  // namespace
}  // namespace heapsum::testing::built_pairs_test
