// SPDX-License-Identifier: Apache-2.0
// The objects that walks and drivers build and pass, and the share of a run that walks get.
#include <string>
#include <vector>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::walk_objects_test {
namespace {

/// The source goes to old/S.java, and with the edit of a sed script to new/S.java.
struct Case {
  const char* name;
  std::string source;
  const char* edit;
  const char* line;
  int exit_code;
  const char* words;
  const char* unwanted = "internal error";
};

void PrintTo(const Case& c, std::ostream* out) { *out << c.name; }

class Walked : public ::testing::TestWithParam<Case> {};

TEST_P(Walked, EndsAsExpected) {
  HS_NEEDS_JUNIT();
  const Case& c = GetParam();
  const InputFolder folder;
  folder.write("old/S.java", c.source);
  const ToolRun run = folder.run(std::string(R"(unset HEAPSUM_SECOND_OPINION
bounded() { heapsum "$@" -j 1 --timeout 0 --max-work 600000; }
export CLASSPATH=classes:/usr/share/java/junit4.jar
catches() {
  bounded testgen old/S.java && javac -d classes new/S.java heapsum-tests/STest.java &&
    java org.junit.runner.JUnitCore STest
}
mkdir new && sed ')") + c.edit + "' old/S.java > new/S.java && " +
                                 c.line);
  EXPECT_TRUE(ends(run, c.exit_code, c.words));
  EXPECT_FALSE(says(run, c.unwanted)) << run.out << run.err;
}

// clang-format off
constexpr const char* kEquiv = "bounded equiv old new --fail-on bug";
constexpr const char* kScanOld = "bounded scan old/S.java";
constexpr const char* kScanNew = "bounded scan new/S.java";
constexpr const char* kCheckNew = "bounded check new/S.java --inputs built --assume-method isValid";

/// The edit shows only at the twelfth element, which no driver reaches without a loop of equal calls.
constexpr const char* kLate = "s/n == 11 ? 1 : 1/n == 11 ? 2 : 1/";
const std::string kSum = R"(
  private int n, sum; private boolean isOpen;
  public void open() { isOpen = true; }
  public int sum() { return sum; }
  private void count(int size) { if (isOpen) sum += size * (n == 11 ? 1 : 1); n += isOpen ? 1 : 0; isOpen = false; }
)";
const std::string kCoin = R"(
final class Coin { final int cents; Coin(int c) { cents = c; } }
interface Meter<X> { int size(X x); int rank(X x); }
)";
const std::string kByCents = "final class ByCents implements Meter<Coin> { public int size(Coin c) { return 1 + (c.cents & 1); } public int rank(Coin c) { return 0; } }\n";

const std::string kTray = R"(public class S {
  public static final class Tag { private final int at; private Tag(int at) { this.at = at; } }
  private final int[] cells = new int[64];
  private int used;
  public Tag put() { if (used == 64) throw new IllegalStateException(); cells[used] = 1; return new Tag(used++); }
  public int share(Tag tag, int of) { return of / cells[tag.at]; }
})";
const std::string kChain = R"(public class S {
  public static final class Link { private Link before, after; private boolean isCut; private Link() {} }
  private Link last;
  private int size;
  private Link first() { Link l = last; while (l.before != null) l = l.before; return l; }
  private void evict() { Link l = first(); l.after.before = null; l.after = null; size--; }
  public Link append() { if (size == 50) evict(); Link l = new Link(); l.before = last; if (last != null) last.after = l; size++; return last = l; }
  public void cut(Link l) {
    if (l.isCut) return;
    if (l == last) last = l.before; else l.after.before = l.before;
    if (l.before != null) l.before.after = l.after;
    l.isCut = true; size--;
  }
})";
const std::string kShelf = R"(public class S {
  public static final class Book { private S shelf; private Book() {} }
  private Book[] books = new Book[0];
  private int size;
  public Book buy() { Book b = new Book(); b.shelf = this; grow(); books[size++] = b; return b; }
  private void grow() { books = java.util.Arrays.copyOf(books, size + 1); }
  public void borrow(Book b) { if (b.shelf == this) return; b.shelf = this; grow(); books[size++] = b; }
})";
const std::string kCrate = R"(public class S {
  public static final class Item { final int mass; public Item(int m) { mass = m; } }
  private final Item[] items = new Item[12];
  private int size; private boolean isOpen;
  public void open() { isOpen = true; }
  public void pack(Item item) { if (isOpen && size < 12) items[size++] = item; isOpen = false; }
  public void packAll(java.util.Set<Item> all) { if (isOpen) for (Item one : all) if (size <= 11) items[size++] = one; isOpen = false; }
})";
const std::string kCounted = R"(public class S {
  private static final class Cell { Cell next; }
  private Cell top; private int size;
  public S() { }
  public void push() { Cell c = new Cell(); c.next = top; top = c; if (size < 9999) size++; }
  public int fields() { return getClass().getDeclaredFields().length; }
  public boolean isValid() { int n = 0; for (Cell c = top; c != null; c = c.next) n++; return n == size || n > 9999; }
})";
const std::string kDial = R"(public class S {
  private int at; private Runnable bell;
  public void onTurn(Runnable r) { bell = r; }
  public void turn(int to) { at = to; if (bell != null) bell.run(); }
  public int at() { return at; }
})";
/// Each call is costly, so the first turn of walks ends long before they have nothing new to find.
const std::string kLock = R"(public class S {
  private int state, turns, noise;
  private void mix(int key) { for (int i = 0; i < 6000; i++) noise += i; state = (state * 31 + key) % 4001; turns++; }
  public void left() { mix(1); }
  public void right() { mix(2); }
  public boolean pull() { mix(3); return turns > 45 && state % 211 == 78 - 1; }
})";

const std::vector<Case> kCases = {
    {"VariableOfAStrategy", "public class S<T> { private final Meter<T> m; public S(Meter<T> m) { this.m = m; } public void add(T x) { count(m.size(x)); }" + kSum + "}" + kCoin + kByCents, kLate, kEquiv, 10, "new ByCents()"},
    {"VariablesOfAFactory", "public class S<K, V> { private Meter<V> m; private S() {} public static <A, B> S<A, B> of(Meter<? super B> m) { S<A, B> s = new S<>(); s.m = (Meter<B>) m; return s; } public void put(K k, V v) { count(m.size(v)); }" + kSum + "}" + kCoin + kByCents, kLate, kEquiv, 10, "S.of(new ByCents())"},
    {"VariableOfAMethod", "public class S { public <T> void add(Meter<T> m, T x) { count(m.size(x)); }" + kSum + "}" + kCoin + kByCents, kLate, kEquiv, 10, "s.add(new ByCents(), "},
    {"VariableWithTwoBounds", "public class S<T extends Comparable<T> & Sized> { public void add(T x) { count(x.size()); }" + kSum + "}\ninterface Sized { int size(); }\nfinal class Nut implements Sized, Comparable<Nut> { public int size() { return 2; } public int compareTo(Nut o) { return 0; } }", kLate, kEquiv, 10, "new Nut()"},
    {"KeysBesideAnImplementation", "public class S<T> { public int size(Meter<T> m, T x) { return m.size(x); } public void add(T x) { count(x instanceof Integer ? 1 : 0); }" + kSum + "}" + kCoin + kByCents, kLate, kEquiv, 10, "s.open()"},
    {"NoImplementation", "public class S<T> { private final Meter<T> m; public S(Meter<T> m) { this.m = m; } public void add(T x) { count(m.size(x)); }" + kSum + "}" + kCoin, kLate, kEquiv, 5, "no random walk could build"},
    {"FactoryOfAnotherClass", "public class S { private final int[] unit; S(int[] u) { unit = u; if (u.length != 77) throw new IllegalArgumentException(); } public void add() { count(unit.length); }" + kSum + "}\nclass Makers { public static S usual() { return new S(new int[77]); } }", kLate, kEquiv, 10, "Makers.usual()"},
    {"FactoryWithAReceiver", "public class S { private final int[] unit; S(int[] u) { unit = u; if (u.length != 77) throw new IllegalArgumentException(); } public void add() { count(unit.length); }" + kSum + "}\nclass Maker { public S usual() { return new S(new int[77]); } }", kLate, kEquiv, 10, "new Maker().usual()"},
    {"FactoryOfAHiddenClass", "public class S { private S() {} public static Till till() { return new Plain(); } private static final class Plain implements Till { public void add() { count(1); }" + kSum + "} }\ninterface Till { void open(); void add(); int sum(); }", kLate, kEquiv, 10, "S.till()"},

    {"NewObjects", kCrate, "s/size < 12/size <= 12/", kScanNew, 10, "S.java:6: bug"},
    {"ContainersOfNewObjects", kCrate, "s/size <= 11/size <= 12/", kScanNew, 10, "S.java:7: bug"},
    {"CorrectUseOfNewObjects", kCrate, "", kScanOld, 0, "no bug found"},
    {"HandleOfAnotherInstance", kTray, "", kScanOld, 0, "no bug found"},
    {"OwnHandleAndAParticularNumber", kTray, "s/of . cells.tag.at./of \\/ (of * 3 == 370371 ? 0 : cells[tag.at])/", kScanNew, 10, "123457"},
    {"NodeOfAnotherListOrAStaleOne", kChain, "", kScanOld, 0, "no bug found"},
    {"OwnNodeAfterALongHistory", kChain, "s/if (l == last) last/if (l == (size > 13 ? null : last)) last/", kScanNew, 10, "S.java:10: bug", "s2"},
    {"MoveThatReadsTheOwner", kShelf, "s/return; b.shelf = this; grow();/return; b.shelf = this;/", kScanNew, 10, "S.java:7: bug"},
    {"CorrectMove", kShelf, "", kScanOld, 0, "no bug found"},
    {"EquivPassesAnotherHandle", kShelf, "s/if (b.shelf == this) return;/if (b.shelf != this) throw new IllegalStateException(); if (size > 0) return;/", kEquiv, 10, ".borrow("},

    {"BesideAnOpenMember", kCounted, "s/size < 9999) size++/size != 23) size++/", kCheckNew, 10, "invariant failure"},
    {"AfterAnOpenConstructor", kCounted, "s/size < 9999) size++/size != 23) size++/; s/S() { }/S() { fields(); }/", kCheckNew, 10, "invariant failure"},
    {"CorrectOpenClass", kCounted, "s/S() { }/S() { fields(); }/", kCheckNew, 5, "inconclusive", "error:"},
    {"OpenClassWithoutASecondOpinion", kCounted, "s/size < 9999) size++/size != 23) size++/", "bounded check new/S.java --inputs built --assume-method isValid --second-opinion off", 5, "inconclusive", "error:"},

    {"LargerLimit", kLock, "s/78 - 1/-1/", "heapsum equiv old new --fail-on bug -j 1 --max-work 300000000", 10, "s.pull()"},
    {"AnnouncedDifference", kDial, "s/at = to;/at = to + 1;/", "bounded equiv old new --progress always 2>err >out; grep -c '^found: .*S.java:4: difference in S.turn' err", 0, "1\n"},
    {"InterruptedCallersOfAnEdit", "public class S { private int sum; private int step(int n) { return n + 1; } public int add(int n) { for (int i = 0; i < 9000; i++) sum += i; return step(n); } public int sum() { return sum; } }", "s/n + 1/n + 2/",
     ": > err; heapsum equiv old new -j 1 --progress always 2> err & await '^found: ' err; kill -TERM $!; wait $!", 143, "difference", "no compared method"},

    {"StoreOfAReference", "public class S { private static final class E { int key; E next; } private final E[] heads = new E[64];\n"
     "public void put(int key) { E e = new E(); e.key = key; E at = heads[key & 63]; if (at == null) heads[key & 63] = e; else at.next = e; }\n"
     "public boolean isSecond(int key) { E e = heads[key & 63]; return e != null && e.next != null; }\n"
     "public boolean take(int key) { E e = heads[key & 63]; if (e == null || e.key != key) return false; heads[key & 63] = e.next; return true; } }", "s/63. = e.next/63] = null/", "catches", 1, "AssertionError"},
    {"StoreOfALong", "public class S { private final long[] last = new long[3];\n"
     "public long push(long n) { long oldest = last[2]; last[2] = last[1]; last[1] = last[0]; last[0] = n; return oldest; }\n"
     "public void forget() { last[1] = 0; } }", "s/last.1. = 0;//", "catches", 1, "AssertionError"},

    {"CallbackThatReads", kDial, R"(s/at = to; \(.*run();\)/\1 at = to;/)", "bounded equiv old new --inputs built", 0, "s.at())"},
    {"CallbackThatReadsTheSame", kDial, "s/if (bell != null) bell.run();/Runnable r = bell; if (r == null) return; r.run();/", "bounded equiv old new --inputs built", 0, "equivalent", "calls back"},
};
// clang-format on

INSTANTIATE_TEST_SUITE_P(Objects, Walked, ::testing::ValuesIn(kCases),
                         ::testing::PrintToStringParamName());

}  // namespace
}  // namespace heapsum::testing::walk_objects_test
