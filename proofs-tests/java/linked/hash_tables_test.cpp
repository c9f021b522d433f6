// SPDX-License-Identifier: Apache-2.0
// Built states keep the bucket of each key and the limit of a size, and still show the faults of a table.
#include <string>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::hash_tables_test {
namespace {

constexpr const char* kTable = R"(public class S<K> {
  private static final class Cell<K> { K key; int hash; Cell<K> next; }
  private Cell<K>[] table = new Cell[1];
  private int size;
  private static int mix(Object key) { int h = key.hashCode(); return h ^ (h >>> 16); }
  public void add(K key) {
    int h = mix(key), at = h & (table.length - 1);
    for (Cell<K> c = table[at]; c != null; c = c.next) if (c.hash == h && c.key.equals(key)) return;
    Cell<K> c = new Cell<>();
    c.key = key; c.hash = h; c.next = table[at]; table[at] = c;
    if (++size == 2) grow();
  }
  private void grow() {
    Cell<K> c = table[0];
    table = new Cell[2];
    for (Cell<K> next; c != null; c = next) {
      int to = c.hash & 1;
      next = c.next; c.next = table[to]; table[to] = c;
    }
  }
  boolean repOK() {
    for (int i = 0; i < table.length; i++)
      for (Cell<K> c = table[i]; c != null; c = c.next) {
        if (c.hash != mix(c.key) || (mix(c.key) & (table.length - 1)) != i) return false;
        for (Cell<K> first : table)
          for (Cell<K> d = first; d != null; d = d.next) if (d != c && d.key.equals(c.key)) return false;
      }
    return true;
  }
})";

constexpr const char* kCache = R"(import java.util.*;
public class S<K> {
  private static final class Cell<K> { K key; Cell<K> next; }
  private final Map<K, Cell<K>> cells = new HashMap<>();
  private final int capacity;
  private Cell<K> newest;
  public S(int most) { if (most < 1) throw new IllegalArgumentException(); capacity = most; }
  public void add(K key) {
    if (cells.containsKey(key)) return;
    if (cells.size() == capacity) { cells.remove(newest.key); newest = newest.next; }
    Cell<K> c = new Cell<>();
    c.key = key; c.next = newest; newest = c;
    cells.put(key, c);
  }
  boolean repOK() {
    for (Cell<K> c = newest; c != null; c = c.next) if (cells.get(c.key) != c) return false;
    return cells.size() <= capacity;
  }
})";

/// Without a second opinion, only the states can show a fault.
ToolRun checked(const char* source, const std::string& edit) {
  const InputFolder folder;
  folder.write("S.java", source);
  return folder.run("sed -i '" + edit +
                    "' S.java && heapsum check S.java --inputs built --assume-method repOK -j 1 "
                    "--timeout 0 --max-work 3000000 --second-opinion off");
}

TEST(HashTables, ATableThatKeepsEachKeyOnceAndInItsBucketPasses) {
  HS_NEEDS_JUNIT();
  EXPECT_TRUE(ends(checked(kTable, ""), 0, "No sequence of public calls fails or breaks repOK"));
}

TEST(HashTables, AWrongBucketOrAResizeWithoutRehashingIsAViolation) {
  HS_NEEDS_JUNIT();
  for (const char* edit : {"s/at = h &/at = (h >> 1) \\&/", "s/to = c.hash & 1/to = 0/"})
    EXPECT_TRUE(ends(checked(kTable, edit), 10, "repOK")) << edit;
}

TEST(HashTables, ACacheOnAHashMapPassesUnlessItExceedsItsCapacity) {
  HS_NEEDS_JUNIT();
  EXPECT_TRUE(ends(checked(kCache, ""), 0, "No sequence of public calls fails or breaks repOK"));
  EXPECT_TRUE(ends(checked(kCache, "s/size() == capacity/size() > capacity/"), 10, "repOK"));
}

}  // namespace
}  // namespace heapsum::testing::hash_tables_test
