// SPDX-License-Identifier: Apache-2.0
/** The checker has a static helper of the same name. */
public class Overloaded {
  private static class Node {
    int key;
    Node next;
  }

  private Node head;

  public void push(int key) {
    if (key < 0) return;
    Node n = new Node();
    n.key = key;
    n.next = head;
    head = n;
  }

  private static boolean repOK(Node n) { return n == null || (n.key >= 0 && repOK(n.next)); }

  public boolean repOK() { return repOK(head); }
}
