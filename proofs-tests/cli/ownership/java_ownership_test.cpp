// SPDX-License-Identifier: Apache-2.0
// What --keeps says of Java classes: parts of the JDK, throws that refuse a call, the depth of a recursion, and helpers.
#include "java/java_tests.hpp"
#include "outputs.hpp"

namespace heapsum::testing::java_ownership_test {
namespace {

ToolRun checked(const std::string& members, const std::string& options = "",
                const std::string& header = "public class C") {
  const InputFolder folder;
  folder.write("C.java", "import java.util.*;\n" + header + " {\n" + members + "\n}\n");
  return folder.run(
      "heapsum check C.java --assume-method valid --keeps --replay off -j 1 --timeout 0 --max-work "
      "400000 " +
      options);
}

TEST(JavaOwnership, ACollectionLeavesOnlyAsACopyOrAReadOnlyView) {
  HS_NEEDS_JDK();
  const std::string base =
      "private final List<String> names = new ArrayList<>(); boolean valid() { return names != "
      "null && names.size() < 3; }\n";
  const std::string accept = "--entry f --accept k,unwind,arrays";
  EXPECT_TRUE(gives(checked(base + "public List<String> f() { return names; }", accept), 5,
                    "that callers could write"));
  EXPECT_TRUE(
      gives(checked(base + "public Iterator<String> f() { return names.iterator(); }", accept), 5,
            "that callers could write"));
  EXPECT_TRUE(gives(
      checked(base + "public List<String> f() { return Collections.unmodifiableList(names); }",
              accept),
      0, "C.f safe"));
}

TEST(JavaOwnership, ANodeThatTheInvariantOnlyComparesIsAPart) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(gives(
      checked(R"(private static final class Node { int key; Node next, prev; } private Node head;
    boolean valid() { return linked(head, null); }
    private static boolean linked(Node n, Node prev) { return n == null || n.prev == prev && linked(n.next, n); }
    private Node find(int key) { Node n = head; while (n != null && n.key != key) n = n.next; return n; }
    public void remove(int key) {
      Node n = find(key);
      if (n == null) return;
      if (n.prev == null) head = n.next; else n.prev.next = n.next;
      if (n.next != null) n.next.prev = n.prev;
    })"),
      0, "proved for trees of every size"));
}

TEST(JavaOwnership, ASentinelKeepsWhatTheInvariantReadsInIt) {
  HS_NEEDS_JDK();
  const std::string list = R"(static final class Node { int length, hits; Node next; }
    private static final Node END = new Node(); private Node head = END;
    boolean valid() { for (Node n = head; n != END; n = n.next) if (n == null || n.next == null || n.length != n.next.length + 1 || n.length <= 0) return false; return true; })";
  const std::string options = "--entry f --accept k,unwind --k 2";
  EXPECT_TRUE(
      gives(checked(list + "public void f() { if (head == END) head.length = 5; }", options), 5,
            "it writes length of C.END"));
  EXPECT_TRUE(gives(checked(list + "public void f() { if (head == END) head.hits = 5; }", options),
                    0, "C.f safe"));
}

TEST(JavaOwnership, AStaleElementIsNoPartUnderASelection) {
  HS_NEEDS_JDK();
  const std::string stack =
      R"(public static final class Item { private int weight; } private final Item[] items = new Item[1]; private int size;
    public void push() { items[0] = new Item(); size = 1; }
    public void pop() { size = 0; }
    boolean valid() { return items != null && items.length == 1 && (size == 0 || size == 1 && items[0] != null && items[0].weight >= 0); })";
  const std::string options = "--entry f --accept arrays";
  EXPECT_TRUE(gives(
      checked(
          stack + "public void f() { if (size == 0 && items[0] != null) items[0].weight = -1; }",
          options),
      5, "it writes weight of this.items[0]"));
  EXPECT_TRUE(
      gives(checked(stack + "public void f() { if (size == 1) items[0].weight = 0; }", options), 0,
            "C.f safe"));
}

constexpr const char* kCounter =
    "private int count; private boolean isOpen; public void up() { isOpen = true; if (count < 9) "
    "count++; } boolean valid() { return count >= 0 && count <= 9; "
    "}\n";

TEST(Refusal, IsOfAnEmptyStructureWhateverTheFormOfItsTest) {
  HS_NEEDS_JDK();
  const std::string base = kCounter;
  EXPECT_TRUE(gives(checked(base + "public void f() { int left = count - 1; if (left + 1 < 1) "
                                   "throw new IllegalStateException(); count = left; }"),
                    0, "it occurs only on an empty structure"));
  const ToolRun wider = checked(
      base + "public void f() { if (count <= 1) throw new IllegalStateException(); count--; }");
  EXPECT_TRUE(gives(wider, 10, "also throws on a structure that is not empty: this.count = 1"));
  EXPECT_TRUE(
      gives(wider, 10, "`@throws IllegalStateException` in the method's Javadoc excuses it"));
  EXPECT_TRUE(
      gives(checked(base + "/** @throws IllegalStateException if it is full */\npublic void f() { "
                           "if (count == 9) throw new IllegalStateException(); count++; }"),
            0, "it is documented"));
}

TEST(Refusal, FollowsTheQueryOfTheClassIfTheInvariantReadsItsFields) {
  HS_NEEDS_JDK();
  const std::string ring =
      R"(private int head, tail; boolean valid() { return head >= 0 && head < 4 && tail >= 0 && tail < 4; }
    public void f() { if (head == tail) throw new NoSuchElementException(); head = (head + 1) % 4; })";
  EXPECT_TRUE(gives(checked(ring + "public boolean isEmpty() { return head == tail; }"), 0,
                    "only on an empty structure"));
  EXPECT_TRUE(gives(checked(ring), 10, "also throws on a structure that is not empty"));
}

TEST(Refusal, ByAFlagMustOccurOnANewObject) {
  HS_NEEDS_JDK();
  const std::string base = kCounter;
  EXPECT_TRUE(
      gives(checked(base + "public void f() { if (!isOpen) throw new IllegalStateException(); }"),
            0, "only flags and enums"));
  EXPECT_TRUE(
      gives(checked(base + "public void f() { if (isOpen) throw new IllegalStateException(); }"),
            10, "error: uncaught"));
}

TEST(Refusal, BeyondTheBoundsIsNotProvedByTheEmptyCase) {
  HS_NEEDS_JDK();
  const std::string list =
      R"(private static final class Node { Node next; } private Node head; private int size;
    boolean valid() { return size >= 0 && length(head) == size; }
    private static int length(Node n) { return n == null ? 0 : 1 + length(n.next); }
    public boolean isEmpty() { return head == null; })";
  EXPECT_TRUE(
      gives(checked(list + "public void f() { if (size == 0) throw new NoSuchElementException(); }",
                    "--entry f"),
            0, "of every size"));
  EXPECT_TRUE(gives(
      checked(
          list + "public void f() { if (size % 1000 == 0) throw new NoSuchElementException(); }",
          "--entry f"),
      5, "inconclusive"));
}

TEST(Refusal, ByObjectsCheckIndexTestsAnArgument) {
  HS_NEEDS_JDK();
  EXPECT_TRUE(gives(checked(std::string(kCounter) +
                            "public int f(int i) { return Objects.checkIndex(i, count); }"),
                    0, "its test reads an argument"));
}

/// The checker prints why it fails, and one of its passes goes through a queue of all keys.
constexpr const char* kSymbolTable = R"(
  private final class Node { K key; Node left, right; int size; Node(K k) { key = k; size = 1; } }
  private static final class Line<T> implements Iterable<T> {
    private static final class Cell<T> { T item; Cell<T> next; }
    private Cell<T> first, last;
    void add(T item) { Cell<T> old = last; last = new Cell<>(); last.item = item; if (first == null) first = last; else old.next = last; }
    public Iterator<T> iterator() {
      return new Iterator<T>() {
        private Cell<T> at = first;
        public boolean hasNext() { return at != null; }
        public T next() { T item = at.item; at = at.next; return item; }
      };
    }
  }
  private Node root;
  private int size(Node n) { return n == null ? 0 : n.size; }
  public void put(K key) { if (key == null) throw new IllegalArgumentException(); root = put(root, key); }
  private Node put(Node n, K key) {
    if (n == null) return new Node(key);
    int order = key.compareTo(n.key);
    if (order < 0) n.left = put(n.left, key); else if (order > 0) n.right = put(n.right, key);
    n.size = 1 + size(n.left) + size(n.right);
    return n;
  }
  boolean valid() {
    if (!isOrdered(root, null, null)) System.out.println("not ordered");
    return isOrdered(root, null, null) && isCounted(root) && isListed();
  }
  private boolean isOrdered(Node n, K low, K high) {
    if (n == null) return true;
    if (low != null && n.key.compareTo(low) <= 0 || high != null && n.key.compareTo(high) >= 0) return false;
    return isOrdered(n.left, low, n.key) && isOrdered(n.right, n.key, high);
  }
  private boolean isCounted(Node n) { return n == null || n.size == size(n.left) + size(n.right) + 1 && isCounted(n.left) && isCounted(n.right); }
  private void list(Node n, Line<K> into) { if (n != null) { list(n.left, into); into.add(n.key); list(n.right, into); } }
  private boolean isListed() {
    Line<K> keys = new Line<>();
    list(root, keys);
    int count = 0;
    for (K key : keys) count++;
    return count == size(root);
  })";

TEST(JavaOwnership, ACheckerThatFillsAQueueOfItsOwnLeavesAnInsertionPassing) {
  HS_NEEDS_JDK();
  const ToolRun run = checked(kSymbolTable, "--entry put --accept k,unwind",
                              "public class C<K extends Comparable<K>>");
  EXPECT_TRUE(gives(run, 0, "proved for trees of every size"));
}

TEST(RecursionDepth, OfAnUnbalancedTreeIsNotProved) {
  HS_NEEDS_JDK();
  const std::string tree =
      R"(private static final class Node { int key, height; Node left, right; } private Node root;
    private static int height(Node n) { return n == null ? 0 : n.height; }
    boolean valid() { return ok(root, Long.MIN_VALUE, Long.MAX_VALUE); }
    public int least() { return root == null ? 0 : least(root); }
    private static int least(Node n) { return n.left == null ? n.key : least(n.left); }
    private static boolean ok(Node n, long low, long high) {
      return n == null || low < n.key && n.key < high && ok(n.left, low, n.key) && ok(n.right, n.key, high))";
  const std::string balanced =
      " && n.height == 1 + Math.max(height(n.left), height(n.right))"
      " && height(n.left) <= height(n.right) + 1 && height(n.right) <= height(n.left) + 1";
  EXPECT_TRUE(
      gives(checked(tree + "; }", "--entry least"), 5, "the depth of its recursion is not proved"));
  EXPECT_TRUE(
      gives(checked(tree + "; }", "--entry least --accept unwind"), 0, "safe within bounds"));
  EXPECT_TRUE(gives(checked(tree + balanced + "; }", "--entry least"), 0,
                    "a recursion over a balanced tree"));
}

TEST(InvariantHelper, IsCheckedUnlessItIsPrivateOrTakesANodeAndThenListed) {
  HS_NEEDS_JDK();
  const std::string rest =
      " int at(int i) { return 10 / i; } boolean valid() { return at(1) > n; } private int n; "
      "public void f() {}";
  EXPECT_TRUE(gives(checked(rest), 10, "C.at violation"));
  EXPECT_TRUE(gives(checked("private" + rest), 0, "C.at (only the invariant calls it)"));
}

}  // namespace
}  // namespace heapsum::testing::java_ownership_test
