// SPDX-License-Identifier: Apache-2.0
// A list of natural numbers. Its methods hand out new lists with a negative key.
class Splitting {
  Splitting rest;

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

  private static Splitting broken() {
    Splitting other = new Splitting();
    other.first = new Node();
    other.first.key = -1;
    return other;
  }

  Splitting alone() {
    return broken();
  }

  Splitting[] inArray() {
    return new Splitting[] {this, broken()};
  }

  static class Halves {
    Splitting low, high;
  }

  Halves inPair() {
    Halves both = new Halves();
    both.low = this;
    both.high = broken();
    return both;
  }

  void spoilAll(Splitting[] others) {
    if (others != null && others.length > 0 && others[0] != null && others[0].first == null && others[0] != this)
      others[0].first = broken().first;
  }
}
