// SPDX-License-Identifier: Apache-2.0
// A checker that may print a number, and a method that calls it. The JDK's toString methods write static caches.
import java.math.BigInteger;

public class Keys {
  private static final class Node { int key; Node next; }
  private Node first;
  private BigInteger label;
  private static boolean isVerbose() { return false; }
  public boolean valid() {
    if (first == null || first.key >= 0) return true;
    if (isVerbose()) System.out.println(label.toString());
    return false;
  }
  public void push(int key) {
    if (key < 0) return;
    Node n = new Node();
    n.key = key;
    n.next = first;
    first = n;
    assert valid();
  }
}
