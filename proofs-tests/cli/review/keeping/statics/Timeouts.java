// SPDX-License-Identifier: Apache-2.0
import java.util.concurrent.TimeUnit;

// A list of natural numbers. A constant holds a value of an enum of the JDK.
class Timeouts {
  private static final TimeUnit USUAL = TimeUnit.MILLISECONDS;

  static class Node {
    int key;
    Node next;
  }

  Node first;

  boolean valid() {
    return natural(first);
  }

  private static boolean natural(Node n) {
    return n == null || (n.key >= 0 && natural(n.next));
  }

  // The units from seconds on have a higher ordinal.
  void rank(TimeUnit unit) {
    if (first != null && unit != null && first.key == 41) first.key = USUAL.ordinal() - unit.ordinal();
  }
}
