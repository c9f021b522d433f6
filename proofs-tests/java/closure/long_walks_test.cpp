// SPDX-License-Identifier: Apache-2.0
// The walks that test a pass of --inputs built beyond its bounds and facts, and the changes of an interface that are no pass.
#include <string>
#include <vector>

#include <fmt/format.h>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::long_walks_test {
namespace {

/// `now` replaces the first "@" of `members` in the new version, and `was` in the old or only one.
struct Case {
  const char* name;
  std::string members;
  const char* was;
  const char* now;
  int exit_code;
  const char* words;
  const char* options = "";
  const char* unwanted = "HeapsumNew";
};

void PrintTo(const Case& c, std::ostream* out) { *out << c.name; }

class OfVersions : public ::testing::TestWithParam<Case> {
 protected:
  void SetUp() override {
    HS_NEEDS_JDK();
    write("old", GetParam().was);
    write("new", GetParam().now);
  }

  void write(const std::string& version, const std::string& part) {
    std::string text = GetParam().members;
    text.replace(text.find('@'), 1, part);
    folder_.write(version + "/S.java",
                  fmt::format("import java.io.*; import java.util.*; import java.util.function.*;\n"
                              "public class S<T> {}\n{}\n}}\n",
                              text.starts_with("implements") ? "" : "{", text));
  }

  void expect(const std::string& command) {
    const Case& c = GetParam();
    const ToolRun found = folder_.run(fmt::format(
        "unset HEAPSUM_SECOND_OPINION; heapsum {} -j 1 --timeout 0 --max-work 2000000 {} >out; "
        "code=$?; tr -s ' \\n' ' ' <out; exit $code",
        command, c.options));
    EXPECT_TRUE(ends(found, c.exit_code, c.words));
    EXPECT_FALSE(says(found, c.unwanted)) << found.out;
  }

  InputFolder folder_;
};

constexpr const char* kRing = R"(private final int[] a = new int[48]; private int head, tail, n;
public boolean offer(int x) { if (n == a.length) return false; a[tail] = x; tail = (tail + 1) % a.length; n++; return true; }
public int poll() { if (n == 0) throw new NoSuchElementException(); n--; int x = a[head]; @; return x; })";
constexpr const char* kWraps = "head = (head + 1) % a.length";
constexpr const char* kPile = R"(private final int[] a = new int[200]; private int n;
public void push(int x) { if (@) throw new IllegalStateException(); a[n++] = x; }
public int size() { return n; })";
constexpr const char* kBuffer = R"(private long[] a = new long[8]; private int n;
private void room(int more) { @ (n + more > a.length) a = Arrays.copyOf(a, a.length * 2); }
public void add(long x) { room(1); a[n++] = x; }
public void addAll(long[] xs) { room(xs.length); for (long x : xs) a[n++] = x; })";
constexpr const char* kCounted = R"(private static final class Cell { Cell next; }
private Cell top; private int n;
public void push() { Cell c = new Cell(); c.next = top; top = c; n = @; }
private boolean repOK() { int seen = 0; for (Cell c = top; c != null; c = c.next) seen++; return seen == n; })";
constexpr const char* kList = R"(private final List<T> a = new ArrayList<>();
public void add(T x) { a.add(x); }
@)";
constexpr const char* kPass = "safe within bounds";

// clang-format off
const std::vector<Case> kClasses = {
    {"RingThatDoesNotWrap", kRing, "head++", "", 10, "for (int i = 0; i < 4", "--inputs built"},
    {"RingThatWraps", kRing, kWraps, "", 0, kPass, "--inputs built"},
    {"LastPushOverruns", kPile, "n > a.length", "", 10, "i < 200; i++) s.push(", "--inputs built"},
    {"FullPileRefuses", kPile, "n == a.length", "", 0, kPass, "--inputs built"},
    {"NoSecondOpinion", kRing, "head++", "", 0, kPass, "--inputs built --second-opinion off"},
    {"NoReplay", kRing, "head++", "", 0, kPass, "--inputs built --replay off"},
    {"ExcludedMember", kRing, "head++", "", 0, "S.poll", "--inputs built --exclude poll"},
    {"IgnoredLine", kRing, "head++; // heapsum: ignore\n", "", 0, kPass, "--inputs built"},
    {"BufferGrowsOnce", kBuffer, "if", "", 10, "s.addAll(new long[", "--inputs built"},
    {"BufferGrowsEnough", kBuffer, "while", "", 0, kPass, "--inputs built"},
    {"CountStopsAtSixty", kCounted, "Math.min(n + 1, 60)", "", 10, "i < 61; i++) s.push(); assert s.repOK();", "--inputs built --assume-method repOK"},
    {"CountGoesOn", kCounted, "n + 1", "", 0, kPass, "--inputs built --assume-method repOK"},
    {"ObjectsAsGenericArray", kList, "public T[] all() { return (T[]) a.toArray(); }", "", 10, "Integer[] array = s.all();", "--inputs built"},
    {"ObjectsAsObjects", kList, "public Object[] all() { return a.toArray(); }", "", 0, kPass, "--inputs built"},
    {"CallersArray", kList, "public T[] all(T[] like) { return a.toArray(like); }", "", 0, kPass, "--inputs built"},
};

constexpr const char* kBus = R"(private final List<Consumer<T>> all = new ArrayList<>();
public void on(Consumer<T> c) { all.add(c); }
public void clear() { all.clear(); }
public void fire(T t) { for (Consumer<T> c : @) c.accept(t); })";
constexpr const char* kCells = R"(private final List<T> a = new ArrayList<>();
public void add(T t) { a.add(t); }
public void set(int i, T t) { @; }
public Iterator<T> iterator() { return a.iterator(); })";
constexpr const char* kLeast = R"(private T least; private final Comparator<T> order;
public S(Comparator<T> order) { this.order = order; }
public T add(T t) { if (least == null || @) least = t; return least; })";
constexpr const char* kShift = R"(private int calls;
public void shift(int[] from, int[] to) { calls = 1; int[] c = @; for (int i = 1; i < c.length && i < to.length; i++) to[i] = c[i - 1] + 1; })";
constexpr const char* kSerial = R"(implements Serializable { private static final long serialVersionUID = 1;
private final List<T> a = new ArrayList<>();
public int size() { return a.size(); }
@)";
constexpr const char* kAlike = "equivalent within bounds";
constexpr const char* kNote = "The versions differ for a caller wh";
constexpr const char* kAdd = "public void add(T x) { a.add(x); }";

const std::vector<Case> kPairs = {
    {"RingThatDoesNotWrap", kRing, kWraps, "head++", 10, "for (int i = 0; i < 4", "--inputs built"},
    {"RingWithOtherSupertypes", "implements @; }\nprivate final int[] a = new int[100]; private int at;", "Cloneable { public void put(int x) { a[at] = x; at = (at + 1) % a.length", "Cloneable, RandomAccess { public void put(int x) { a[at] = x; at++", 10, "i < 100; i++) s.put(", "--inputs built"},
    {"RingThatWraps", kRing, kWraps, "head = (head + a.length + 1) % a.length", 0, kAlike, "--inputs built", kNote},
    {"BufferGrowsOnce", kBuffer, "while", "if", 10, "s.addAll(", "--inputs built"},
    {"LostCopyOfListeners", kBus, "new ArrayList<>(all)", "all", 0, "excludes that caller by the fact lawful-callbacks", "--inputs built"},
    {"OtherCopyOfListeners", kBus, "new ArrayList<>(all)", "new LinkedList<>(all)", 0, kAlike, "--inputs built", kNote},
    {"SetEndsIteration", kCells, "a.set(i, t)", "a.remove(i); a.add(i, t)", 0, "excludes that caller by the fact careful-iteration", "--inputs built"},
    {"SetKeepsIteration", kCells, "a.set(i, t)", "a.get(i); a.set(i, t)", 0, kAlike, "--inputs built", kNote},
    {"LastOfTies", kLeast, "order.compare(t, least) < 0", "!t.equals(least) && order.compare(t, least) <= 0", 0, "excludes that caller by the bound on comparators", "--inputs built"},
    {"FirstOfTies", kLeast, "order.compare(t, least) < 0", "order.compare(least, t) > 0", 0, kAlike, "--inputs built", "has ties"},
    {"LostCopyOfArray", kShift, "from.clone()", "from", 0, "s.shift(array, array)", "--inputs built"},
    {"OtherCopyOfArray", kShift, "from.clone()", "Arrays.copyOf(from, from.length)", 0, kAlike, "--inputs built", "passes it twice"},
    {"NullList", kList, "public void addAll(List<T> more) { a.addAll(more); }", "public void addAll(List<T> more) { if (!Objects.equals(more, null)) a.addAll(more); }", 0, "excludes that caller by the fact non-null-arguments", "--inputs built"},
    {"WiderResult", kList, "public List<T> all() { return new ArrayList<>(a); }", "public Iterable<T> all() { return new ArrayList<>(a); }", 5, "its result type changed", "--inputs built"},
    {"NarrowerResult", kList, "public List<T> all() { return new ArrayList<>(a); }", "public ArrayList<T> all() { return new ArrayList<>(a); }", 5, "its result type changed", "--inputs built"},
    {"ResultInsideThePackage", kList, "List<T> all() { return new ArrayList<>(a); }", "Iterable<T> all() { return new ArrayList<>(a); }", 0, kAlike, "--inputs built"},
    {"CheckedException", kList, "public void clear() { a.clear(); }", "public void clear() throws IOException { a.clear(); }", 5, "checked exception java.io.IOException"},
    {"WiderCheckedException", kList, "public void clear() throws IOException { a.clear(); }", "public void clear() throws Exception { if (!a.isEmpty()) a.clear(); }", 5, "checked exception java.lang.Exception", "--inputs built"},
    {"NarrowerCheckedException", kList, "public void clear() throws IOException { a.clear(); }", "public void clear() throws EOFException { a.clear(); }", 0, "equivalent"},
    {"InferredException", kList, "public void clear() { a.clear(); }", "public <X extends Exception> void clear() throws X { a.clear(); }", 0, "equivalent"},
    {"ExceptionOfAnArgument", kList, "public <X extends Exception> void clear(X x) { a.clear(); }", "public <X extends Exception> void clear(X x) throws X { a.clear(); }", 5, "checked exception java.lang.Exception"},
    {"ExceptionOfMain", kList, "public static void main(String[] s) { }", "public static void main(String[] s) throws IOException { }", 0, "equivalent"},
    {"ExceptionOfAnInstanceMain", kList, "public void main(String[] s) { }", "public void main(String[] s) throws IOException { }", 5, "checked exception java.io.IOException"},
    {"UncheckedException", kList, "public void clear() { a.clear(); }", "public void clear() throws IllegalStateException { a.clear(); }", 0, "equivalent"},
    {"ObjectsAsGenericArray", kList, "public T[] all(T[] like) { return a.toArray(Arrays.copyOf(like, 0)); }", "public T[] all(T[] like) { return (T[]) a.toArray(); }", 10, "ClassCastException", "--inputs built"},
    {"SerializedField", kSerial, kAdd, "private int added; public void add(T x) { a.add(x); added = 1; }", 0, "serialization is not compared", "--inputs built"},
    {"EditOfWriteObject", kSerial, "private void writeObject(ObjectOutputStream out) throws IOException { out.defaultWriteObject(); }", "private void writeObject(ObjectOutputStream out) throws IOException { }", 5, "serialization is not compared", "--inputs built"},
    {"SameSerializedForm", kSerial, kAdd, "public void add(T x) { a.add(a.size(), x); }", 0, kAlike, "--inputs built", "serialization"},
};
// clang-format on

using WalkedClass = OfVersions;
TEST_P(WalkedClass, IsDecided) { expect("check old/S.java"); }
INSTANTIATE_TEST_SUITE_P(Long, WalkedClass, ::testing::ValuesIn(kClasses),
                         ::testing::PrintToStringParamName());

using WalkedPair = OfVersions;
TEST_P(WalkedPair, IsDecided) { expect("equiv old new"); }
INSTANTIATE_TEST_SUITE_P(Long, WalkedPair, ::testing::ValuesIn(kPairs),
                         ::testing::PrintToStringParamName());

}  // namespace
}  // namespace heapsum::testing::long_walks_test
