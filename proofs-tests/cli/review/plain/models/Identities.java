// SPDX-License-Identifier: Apache-2.0
import java.util.*;

public class Identities {
  private static Map<Object, Integer> numbered(int count) {
    Map<Object, Integer> map = new IdentityHashMap<>();
    for (int i = 1; i <= count; i++) map.put(new Object(), i);
    return map;
  }

  public static void total() {
    int sum = 0;
    for (int n : numbered(8).values()) sum += n;
    assert sum == 36;
  }

  public static void pruned() {
    Map<Object, Integer> map = numbered(3);
    map.values().removeIf(n -> n == 2);
    assert map.size() == 2 && map.containsValue(3);
  }

  public static void firstOfClone() {
    IdentityHashMap<Object, Integer> map = (IdentityHashMap<Object, Integer>) numbered(2);
    Map<?, ?> copy = (Map<?, ?>) map.clone();
    assert copy.values().iterator().next().equals(1);
  }

  public static void shown() {
    assert numbered(2).values().toString().equals("[1, 2]");
  }

  public static void firstOfSet() {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Object first = new Object();
    seen.add(first);
    seen.add(new Object());
    assert seen.toArray()[0] == first;
  }

  public static void sameOrder() {
    Map<Object, Integer> a = numbered(2), b = new IdentityHashMap<>(1000);
    b.putAll(a);
    assert a.keySet().iterator().next() == b.keySet().iterator().next();
  }
}
