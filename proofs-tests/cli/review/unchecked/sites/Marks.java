// SPDX-License-Identifier: Apache-2.0
import java.util.*;

public class Marks {
  private record Pair(int number, Counter counter) {}

  private static final class Counter {
    int calls;
    @Override public boolean equals(Object other) { return ++calls > 0; }
    @Override public int hashCode() { return 0; }
  }

  public static void zero(char c) { assert (c + "\0").length() == 1; }

  public static void one(char c) { assert (c + "\0\1\2" + c).length() == 5; }

  public static void lastFirst(int n) {
    Counter counter = new Counter();
    new Pair(n, counter).equals(new Pair(n + 1, new Counter()));
    assert counter.calls == 0;
  }

  private static Map<Object, Integer> ranks(int first, int second) {
    Map<Object, Integer> ranks = new IdentityHashMap<>();
    ranks.put(new Object(), first);
    ranks.put(new Object(), second);
    return ranks;
  }

  public static void iterated(int n) { assert ranks(n, n + 1).values().iterator().next() == n; }

  public static void copied(int n) { assert ranks(n, n + 1).values().toArray()[0].equals(n); }

  public static void visited(int n) {
    int[] last = {0};
    ranks(n, n + 1).forEach((key, rank) -> last[0] = rank);
    assert last[0] == n + 1;
  }

  /** Only a proof can speak of so many iterations. */
  public static void afterLoop(int n) {
    int turns = 0;
    while (turns < n) turns++;
    if (turns == 1000000007) assert ranks(1, 0).values().iterator().next() == 1;
  }

  public static void lookedUp(int n) {
    int turns = 0;
    while (turns < n) turns++;
    if (turns == 1000000007) assert !ranks(1, 0).containsKey(new Object());
  }

  public static void summed(int n) {
    Map<Object, Integer> ranks = ranks(n, 1);
    int sum = 0;
    for (Object key : ranks.keySet()) sum += ranks.get(key);
    assert sum == n + 1;
  }
}
