// SPDX-License-Identifier: Apache-2.0
// scan compares a collection with the JDK's, and allows for what the interfaces allow and what classes do on purpose.
#include <set>
#include <string>

#include <fmt/format.h>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::collection_law_test {
namespace {

using Names = std::set<std::string>;

class CollectionLaw : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JUNIT(); }

  void write(const std::string& classes) const {
    folder_.write("S.java",
                  "import java.util.*; import java.util.concurrent.*;\n"
                  "public class S { static final boolean WRONG = true;\n" +
                      classes + "}");
  }
  ToolRun scan(const std::string& flags) const {
    return folder_.run(
        "heapsum scan S.java --show law --fail-on law --search concrete -j 1 --max-work 12000000 " +
        flags);
  }
  /// Returns "Class.method" for each finding, and checks that every law was tested.
  Names broken(const std::string& flags = "") const {
    const ToolRun run = scan("-v " + flags);
    EXPECT_TRUE(says(run, "Laws tested")) << run.out << run.err;
    EXPECT_FALSE(says(run, "collection law not tested")) << run.out;
    Names all;
    for (std::size_t at = 0; (at = run.out.find("broken law: ", at)) != std::string::npos;) {
      at += std::string("broken law: ").size();
      all.insert(run.out.substr(at, run.out.find(' ', at) - at));
    }
    return all;
  }

  InputFolder folder_;
};

TEST_F(CollectionLaw, FindsWrongResultsViewsIteratorsAndOrdersAndItsTestsPassAfterTheFix) {
  write(R"(
  public static class Row extends ArrayList<Integer> {
    public int lastIndexOf(Object o) { return WRONG ? indexOf(o) : super.lastIndexOf(o); }
  }
  public static class Slice extends ArrayList<Integer> {
    public List<Integer> subList(int a, int b) { return WRONG ? new ArrayList<>(super.subList(a, b)) : super.subList(a, b); }
  }
  public static class Table extends HashMap<Integer, Integer> {
    public Integer put(Integer k, Integer v) { Integer old = super.put(k, v); return WRONG && old != null ? v : old; }
  }
  public static class Tags extends HashSet<Integer> {
    public Iterator<Integer> iterator() { return WRONG ? new ArrayList<>(Arrays.asList(toArray(new Integer[0]))).iterator() : super.iterator(); }
    public boolean removeAll(Collection<?> c) { return removeIf(c::contains); }
    public boolean retainAll(Collection<?> c) { return removeIf(n -> !c.contains(n)); }
    public boolean removeIf(java.util.function.Predicate<? super Integer> p) {
      boolean changes = false;
      for (Integer n : toArray(new Integer[0])) changes |= p.test(n) && remove(n);
      return changes;
    }
  }
  public static class Steps extends TreeSet<Integer> {
    public Integer floor(Integer n) { return WRONG ? lower(n) : super.floor(n); }
  }
  public static class Heap extends AbstractQueue<Integer> {
    private final List<Integer> all = new ArrayList<>();
    public boolean offer(Integer n) { all.add(all.isEmpty() || n < all.get(0) ? 0 : all.size(), n + 0); if (!WRONG) all.sort(null); return true; }
    public Integer poll() { return all.isEmpty() ? null : all.remove(0); }
    public Integer peek() { return all.isEmpty() ? null : all.get(0); }
    public int size() { return all.size(); }
    public Iterator<Integer> iterator() { return all.iterator(); }
  })");
  const Names found = broken("-o out");
  for (const char* name : {"Row.lastIndexOf", "Slice.subList", "Table.put", "Tags.iterator",
                           "Steps.floor", "Heap.poll"})
    EXPECT_TRUE(found.contains(name)) << name << " in " << ::testing::PrintToString(found);
  const std::string junit =
      "export CLASSPATH=classes:/usr/share/java/junit4.jar; javac -d classes S.java out/*.java && "
      "java org.junit.runner.JUnitCore $(basename -s .java out/*.java)";
  EXPECT_TRUE(ends(folder_.run(junit), 1, fmt::format("run: {0},  Failures: {0}", found.size())));
  ASSERT_EQ(folder_.run("sed -i 's/WRONG = true/WRONG = false/' S.java").exit_code, 0);
  EXPECT_TRUE(ends(folder_.run(junit), 0, "OK"));
}

TEST_F(CollectionLaw, ReportsNothingOnTheCollectionsOfTheJdk) {
  std::string classes;
  for (const std::string name : {"ArrayList",
                                 "LinkedList",
                                 "Vector",
                                 "Stack",
                                 "ArrayDeque",
                                 "PriorityQueue",
                                 "HashSet",
                                 "LinkedHashSet",
                                 "TreeSet",
                                 "ConcurrentSkipListSet",
                                 "CopyOnWriteArrayList",
                                 "CopyOnWriteArraySet",
                                 "ConcurrentLinkedQueue",
                                 "ConcurrentLinkedDeque",
                                 "LinkedBlockingQueue",
                                 "LinkedBlockingDeque",
                                 "PriorityBlockingQueue",
                                 "LinkedTransferQueue",
                                 "HashMap",
                                 "LinkedHashMap",
                                 "TreeMap",
                                 "Hashtable",
                                 "WeakHashMap",
                                 "IdentityHashMap",
                                 "ConcurrentHashMap",
                                 "ConcurrentSkipListMap"})
    classes += fmt::format(
        "public static class My{0}<{1}> extends {0}<{1}> {{ public int size() {{ return "
        "super.size(); }} }}\n",
        name, name.ends_with("Map") || name == "Hashtable" ? "K, V" : "E");
  write(classes + R"(public static class Small<E> extends ArrayBlockingQueue<E> {
    public Small() { super(2); }
    public int size() { return super.size(); }
  })");
  EXPECT_EQ(broken(), Names());
}

TEST_F(CollectionLaw, AllowsEvictingCountingSortingFoldingAndDefaults) {
  write(R"(
  public static class Cache extends LinkedHashMap<Integer, Integer> {
    public Cache() { super(4, 1, true); }
    protected boolean removeEldestEntry(Map.Entry<Integer, Integer> e) { return size() > 2; }
  }
  public static class Latest extends LinkedList<Integer> {
    public boolean add(Integer n) { if (size() >= 2) removeFirst(); return super.add(n); }
  }
  public static class Sorted extends ArrayList<Integer> {
    public boolean add(Integer n) { super.add(n + 0); sort(null); return true; }
  }
  public static class Zeros extends HashMap<Integer, Integer> {
    public Integer get(Object key) { return getOrDefault(key, 0); }
  }
  public static class Words extends TreeSet<String> {
    public Words() { super(String.CASE_INSENSITIVE_ORDER); }
    public int size() { return super.size(); }
  }
  public static class Bag extends AbstractCollection<Integer> {
    private final List<Integer> all = new ArrayList<>();
    public boolean add(Integer n) { boolean isNew = !all.contains(n); all.add(n); return isNew; }
    public boolean remove(Object o) { return all.removeAll(Collections.singleton(o)); }
    public int size() { return all.size(); }
    public Iterator<Integer> iterator() { return all.iterator(); }
  })");
  EXPECT_EQ(broken(), Names());
}

constexpr const char* kCrate = R"(public static class Crate extends AbstractCollection<Integer> {
    private final List<Integer> all = new ArrayList<>();
    public boolean add(Integer n) { return all.add(n); }
    public Iterator<Integer> iterator() { return all.iterator(); }
    public boolean isEmpty() { return false; }
    public int size() { return WRONG ? all.size() : Math.min(all.size(), 2); }
  })";

TEST_F(CollectionLaw, AKnownFaultOfAClassDoesNotHideANewOne) {
  write(kCrate);
  ASSERT_EQ(scan("--write-baseline known").exit_code, 0);
  ASSERT_EQ(folder_.run("sed -i 's/WRONG = true/WRONG = false/' S.java").exit_code, 0);
  const Names found = broken("--baseline known");
  EXPECT_TRUE(found.contains("Crate.size"));
  EXPECT_FALSE(found.contains("Crate.isEmpty"));
}

}  // namespace
}  // namespace heapsum::testing::collection_law_test
