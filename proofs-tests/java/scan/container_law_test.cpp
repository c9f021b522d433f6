// SPDX-License-Identifier: Apache-2.0
// scan compares a container without a java.util interface with the list, set or map that its method names suggest.
#include <set>
#include <string>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::container_law_test {
namespace {

using Names = std::set<std::string>;

class ContainerLaw : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JUNIT(); }

  void write(const std::string& classes) const {
    folder_.write("S.java",
                  "import java.util.*;\npublic class S { static final boolean WRONG = true;\n" +
                      classes + "}");
  }
  ToolRun scan(const std::string& flags) const {
    return folder_.run("heapsum scan S.java --search concrete -j 1 --max-work 12000000 " + flags);
  }
  /// Returns the classes with a finding.
  static Names broken(const ToolRun& run) {
    Names all;
    for (std::size_t at = 0; (at = run.out.find("broken law: ", at)) != std::string::npos;) {
      at += std::string("broken law: ").size();
      all.insert(run.out.substr(at, run.out.find(' ', at) - at));
    }
    return all;
  }

  InputFolder folder_;
};

TEST_F(ContainerLaw, FindsWhatNoConventionExplainsAndItsTestsPassAfterTheFix) {
  write(R"(
  public static class Chain<T> {
    private final List<T> all = new ArrayList<>();
    public void addToFront(T e) { all.add(0, e); }
    public void append(T e) { all.add(e); }
    public T get(int i) { return all.get(i); }
    public T remove(int i) { return all.remove(WRONG && i == 2 ? 1 : i); }
    public boolean remove(T e) { return all.remove(e); }
  }
  public static class Pile {
    private int[] all = new int[10];
    private int top;
    public void push(int n) {
      if (top == all.length) { int[] more = new int[2 * top]; System.arraycopy(all, 0, more, 0, WRONG ? top - 1 : top); all = more; }
      all[top++] = n;
    }
    public int pop() { return all[--top]; }
    public int size() { return top; }
  }
  public static class Ring<T> {
    private final Object[] all;
    private int head, count;
    public Ring(int capacity) { all = new Object[capacity]; }
    public void enqueue(T e) { if (count < all.length) all[(head + count++) % all.length] = e; }
    public T dequeue() { T e = (T) all[head]; head = WRONG ? Math.min(head + 1, all.length - 1) : (head + 1) % all.length; count--; return e; }
    public int size() { return count; }
  }
  public static class Words {
    private final Set<String> all = new HashSet<>();
    public void insert(String word) { all.add(word); }
    public void delete(String word) { all.removeIf(w -> WRONG ? w.startsWith(word) : w.equals(word)); }
    public boolean search(String word) { return all.contains(word); }
  }
  public static class Tally<T> {
    private final Set<T> all = new HashSet<>();
    private int count;
    public void add(T e) { if (all.add(e) || WRONG) count++; }
    public void remove(T e) { if (all.remove(e)) count--; }
    public boolean contains(T e) { return all.contains(e); }
    public int size() { return count; }
  }
  public static class Index<K, V> {
    private final Map<K, V> all = new HashMap<>();
    private int count;
    public void put(K k, V v) { if (all.put(k, v) == null || WRONG) count++; }
    public V get(K k) { return all.get(k); }
    public V remove(K k) { if (all.containsKey(k)) count--; return all.remove(k); }
    public int size() { return count; }
  }
  public static class Heap<T extends Comparable<T>> {
    private final List<T> all = new ArrayList<>();
    public void insert(T e) { all.add(all.isEmpty() || e.compareTo(all.get(0)) < 0 ? 0 : all.size(), e); if (!WRONG) all.sort(null); }
    public T extractMin() { return all.remove(0); }
  })");
  const ToolRun run = scan("--show law --fail-on law -o out");
  EXPECT_EQ(broken(run), (Names{"Chain", "Pile", "Ring", "Words", "Tally", "Index", "Heap"}));
  EXPECT_TRUE(ends(run, 10, "meaning addToFront is assumed to insert at the front\n"));
  EXPECT_TRUE(says(run, "words.insert(\"ab")) << run.out;
  EXPECT_FALSE(says(run, "ContainerLaw")) << run.out;
  const std::string junit =
      "export CLASSPATH=classes:/usr/share/java/junit4.jar; javac -d classes S.java out/*.java && "
      "java org.junit.runner.JUnitCore $(basename -s .java out/*.java)";
  EXPECT_TRUE(ends(folder_.run(junit), 1, "run: 7,  Failures: 7"));
  ASSERT_EQ(folder_.run("sed -i 's/WRONG = true/WRONG = false/' S.java").exit_code, 0);
  EXPECT_TRUE(ends(folder_.run(junit), 0, "OK (7 tests)"));
}

TEST_F(ContainerLaw, AClassThatFitsOneConventionOrIsNotAContainerHasNoFinding) {
  write(R"(
  public static class DuplicateTree<T extends Comparable<T>> implements Iterable<T> {
    private final List<T> all = new ArrayList<>();
    public void insert(T e) { all.add(e); all.sort(null); }
    public boolean remove(T e) { return all.remove(e); }
    public T findMin() { return all.get(0); }
    public int size() { return all.size(); }
    public Iterator<T> iterator() { return all.iterator(); }
  }
  public static class FromOne<T> {
    private final LinkedList<T> all = new LinkedList<>();
    public void add(T e) { all.addFirst(e); }
    public void insert(T e, int at) { if (at >= 1 && at <= all.size() + 1) all.add(at - 1, e); }
    public T get(int at) { return at < 1 || at > all.size() ? null : all.get(at - 1); }
    public T set(int at, T e) { all.set(at - 1, e); return e; }
    public boolean remove(T e) { return all.removeLastOccurrence(e); }
    public int indexOf(T e) { return all.indexOf(e) + 1; }
  }
  public static class Numbers {
    private final List<Integer> all = new ArrayList<>();
    public void add(int n) { all.add(n); }
    public void insert(int n, int at) { all.add(at, n); }
    public void remove(int n) { all.removeIf(m -> m == n); }
    public int get(int at) { return all.get(at); }
    public int size() { return all.size(); }
  }
  public static class Scopes<K, V> {
    private final List<K> keys = new ArrayList<>();
    private final List<V> values = new ArrayList<>();
    public void put(K k, V v) { keys.add(0, k); values.add(0, v); }
    public V get(K k) { return keys.contains(k) ? values.get(keys.indexOf(k)) : null; }
    public void remove(K k) { int at = keys.indexOf(k); if (at >= 0) { keys.remove(at); values.remove(at); } }
    public int size() { return keys.size(); }
  }
  public static class Cache {
    private final Map<Integer, Integer> all;
    public Cache(int most) {
      all = new LinkedHashMap<>(4, 1, true) { protected boolean removeEldestEntry(Map.Entry<Integer, Integer> e) { return size() > most; } };
    }
    public void put(int k, int v) { all.put(k, v); }
    public int get(int k) { return all.getOrDefault(k, -1); }
  }
  public static class Urgent {
    private final PriorityQueue<Long> all = new PriorityQueue<>(Comparator.reverseOrder());
    public boolean offer(long n) { return all.size() < MOST && all.offer(n); }
    public long poll() { return all.poll(); }
    public long peek() { return all.peek(); }
    public Object[] toArray() { return all.toArray(); }
    private static final int MOST = 5;
  }
  public static class Text {
    private String all = "";
    public void append(String s) { all += s; }
    public boolean contains(String s) { return all.contains(s); }
    public int length() { return all.length(); }
  }
  public static class Frozen<T> {
    private List<T> all = List.of();
    public Frozen<T> push(T e) { Frozen<T> next = new Frozen<>(); next.all = new ArrayList<>(all); next.all.add(0, e); return next; }
    public T peek() { return all.get(0); }
    public int size() { return all.size(); }
  }
  public static class Span {
    private final int from, to;
    public Span(int from, int to) { this.from = from; this.to = to; }
    public void add(int n) { throw new UnsupportedOperationException(); }
    public boolean contains(int n) { return n >= from && n <= to; }
    public int size() { return to - from; }
  })");
  const ToolRun run = scan("--show law --fail-on law -v");
  EXPECT_TRUE(ends(run, 0, "Laws tested: 7 of 10"));
  for (const std::string untested : {"Text.length", "Frozen.size", "Span.size"})
    EXPECT_TRUE(says(run, untested + ": container law not tested")) << run.out;
}

TEST_F(ContainerLaw, AKeyThatCountsTwiceFailsOnlyOnRequestAndUntilItIsKnownOrExcluded) {
  write(R"(
  private final Map<Integer, Integer> all = new HashMap<>();
  private int count;
  public void put(int k, int v) { all.put(k, v); count++; }
  public Integer get(int k) { return all.get(k); }
  public int size() { return count; })");
  const ToolRun run = scan("--write-baseline known.json --report json=found.json");
  EXPECT_TRUE(ends(run, 0, "returns 2, but the JDK returns 1\n  meaning put is assumed to set"));
  EXPECT_TRUE(ends(folder_.run("cat found.json"), 0, R"("law": "container")"));
  EXPECT_TRUE(ends(folder_.run("cat known.json"), 0, "container law: S does not behave like"));
  EXPECT_TRUE(ends(scan(""), 0, "1 broken law"));
  EXPECT_TRUE(ends(scan("--fail-on law --baseline known.json"), 0, "1 in the baseline"));
  EXPECT_TRUE(ends(scan("--fail-on law --exclude S.size"), 0, "Laws tested: 1 of 1"));
}

TEST_F(ContainerLaw, AFaultyPriorityQueueIsShownAsItsOwnCallsAndKeepsItsFingerprint) {
  write(R"(
  private final List<Integer> all = new ArrayList<>();
  public int size() { return all.size(); }
  public void add(int x) { all.add(x); all.sort(null); }
  public int poll() { int least = all.get(0); all.remove(all.size() - 1); return least; })");
  const ToolRun run = scan("--show law --write-baseline known.json");
  EXPECT_TRUE(ends(run, 0, "    s.poll();\n    s.poll(); // expected "));
  EXPECT_FALSE(says(run, "insert at the")) << run.out;
  EXPECT_TRUE(ends(folder_.run("cat known.json"), 0, "97aa9a9e1a6fb6bf"));
}

}  // namespace
}  // namespace heapsum::testing::container_law_test
