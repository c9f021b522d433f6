// SPDX-License-Identifier: Apache-2.0
import java.util.*;

/** Methods and invariants that can or cannot tell whether two strings are one object. */
public class Names {
  String a, b, c;
  Object any;

  boolean named() { return a != null && b != null && c != null; }

  boolean shared() { return named() && same(a, b); }

  boolean lastIsLong() { return named() && c.length() == 2; }

  static boolean same(Object x, Object y) { return x == y; }

  int contents() { return a.equals(b) ? 1 : b.equals(c) ? 2 : 0; }

  int empty() { return a.isEmpty() && b.isEmpty() ? 1 : 0; }

  int identities() {
    if (a.isEmpty() || b.isEmpty() || c.isEmpty()) return -1;
    return (same(c, b) ? 1 : 0) + (same(a, c) ? 2 : 0) + (same(b, a) ? 4 : 0);
  }

  int atOnce() { return a == b ? 1 : same(any, c) ? 2 : 0; }

  int hashes() {
    int first = System.identityHashCode(a);
    return !b.isEmpty() && first == System.identityHashCode(b) ? 1 : 0;
  }

  int keys() {
    if (a.isEmpty() || b.isEmpty()) return -1;
    Map<String, String> map = new IdentityHashMap<>();
    map.put(a, a);
    return map.containsKey(b) ? 1 : 0;
  }
}
