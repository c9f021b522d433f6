// SPDX-License-Identifier: Apache-2.0
// A sorted list whose checker keeps notes.
class Logged {
  static class Node {
    int key;
    Node next;
  }

  Node first;
  int[] marks = new int[1];
  boolean lenient;
  StringBuilder log = new StringBuilder();

  boolean valid() {
    return sorted(first) || complain();
  }

  boolean validOrLenient() {
    return sorted(first) || excuse();
  }

  boolean validWithMarks() {
    return sorted(first) && hasMarks();
  }

  private boolean sorted(Node n) {
    return n == null || n.next == null || (n.key < n.next.key && sorted(n.next));
  }

  private boolean complain() {
    log.append("not sorted");
    return false;
  }

  // A lenient list may be in any order.
  private boolean excuse() {
    log.append("not sorted");
    return lenient;
  }

  private boolean hasMarks() {
    return marks != null && marks.length == 1 && marks[0] >= 0;
  }

  void pop() {
    if (first != null) first = first.next;
  }

  void raise() {
    if (first != null && first.key < 100) first.key++;
  }

  void tighten() {
    lenient = false;
  }

  int mark() {
    return marks[0];
  }

  void unmark() {
    marks[0] = -1;
  }
}
