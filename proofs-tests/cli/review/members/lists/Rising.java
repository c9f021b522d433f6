// SPDX-License-Identifier: Apache-2.0
// A strictly rising list, with faults that need several nodes.
public class Rising {
  private static final class Node { int key; Node next; Node(int key, Node next) { this.key = key; this.next = next; } }
  private Node head;
  public boolean valid() { return rises(head); }
  private static boolean rises(Node n) { return n == null || n.next == null || (n.key < n.next.key && rises(n.next)); }
  public void add(int key) { head = add(head, key); }
  private static Node add(Node n, int key) {
    if (n == null || key < n.key) return new Node(key, n);
    if (key > n.key) n.next = add(n.next, key);
    return n;
  }
  public void dropLast() {
    if (head == null || head.next == null) { head = null; return; }
    Node n = head;
    while (n.next.next != null) n = n.next;
    n.next = null;
  }
  public void thin() { for (Node n = head; n != null && n.next != null; n = n.next) n.next = n.next.next; }
  public void addNear(int key) {
    if (head == null || key <= head.key) return;
    Node n = head;
    for (int steps = 0; steps < 6 && n.next != null && n.next.key <= key; steps++) n = n.next;
    if (n.key != key) n.next = new Node(key, n.next);
  }
  public void extend() {
    if (head == null) return;
    Node n = head;
    while (n.next != null) n = n.next;
    n.next = new Node(n.key + 1, null);
  }
  public int find(int key) {
    int[] seen = new int[8];
    int count = 0;
    for (Node n = head; n != null && n.key < key; n = n.next) seen[count++] = n.key;
    return count;
  }
  public int share() {
    int left = 40;
    for (Node n = head; n != null; n = n.next) left--;
    return 100 / left;
  }
  public void skim() {
    Node n = head;
    int steps = 0;
    while (n != null) { if (steps < 12) { n = n.next; steps++; } }
  }
}
