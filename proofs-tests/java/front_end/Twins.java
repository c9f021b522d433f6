// SPDX-License-Identifier: Apache-2.0
/** Textbook algorithms on lists and trees. */
public class Twins {
  static class Node {
    Node next, prev, left, right, parent;
    int key;
  }

  Node head;

  public static boolean together(Node a, Node b) { return root(a) == root(b); }

  private static Node root(Node x) {
    while (x.parent != x) {
      x.parent = x.parent.parent;
      x = x.parent;
    }
    return x;
  }

  public boolean hasCycle() {
    Node slow = head, fast = head;
    while (fast != null && fast.next != null) {
      slow = slow.next;
      fast = fast.next.next;
      if (slow == fast) return true;
    }
    return false;
  }

  public void reverse() {
    for (Node at = head; at != null; at = at.prev) {
      Node next = at.next;
      at.next = at.prev;
      at.prev = next;
      head = at;
    }
  }

  public void moveToFront(Node x) {
    if (x == head) return;
    x.prev.next = x.next;
    if (x.next != null) x.next.prev = x.prev;
    x.prev = null;
    x.next = head;
    head.prev = x;
    head = x;
  }

  public void removeAll(int key) {
    Node before = null;
    for (Node at = head; at != null; at = at.next) {
      if (at.key != key) before = at;
      else if (before == null) head = at.next;
      else before.next = at.next;
    }
  }

  public static Node merge(Node a, Node b) {
    Node start = new Node(), last = start;
    while (a != null && b != null) {
      if (a.key <= b.key) {
        last.next = a;
        a = a.next;
      } else {
        last.next = b;
        b = b.next;
      }
      last = last.next;
    }
    last.next = a != null ? a : b;
    return start.next;
  }

  public static Node swapPairs(Node a) {
    if (a == null || a.next == null) return a;
    Node b = a.next;
    a.next = swapPairs(b.next);
    b.next = a;
    return b;
  }

  public static Node insert(Node tree, int key) {
    if (tree == null) {
      tree = new Node();
      tree.key = key;
    } else if (key < tree.key) {
      tree.left = insert(tree.left, key);
    } else if (key > tree.key) {
      tree.right = insert(tree.right, key);
    }
    return tree;
  }

  public static Node successor(Node x) {
    if (x.right != null) {
      x = x.right;
      while (x.left != null) x = x.left;
      return x;
    }
    while (x.parent != null && x == x.parent.right) x = x.parent;
    return x.parent;
  }

  public static boolean sameShape(Node a, Node b) {
    if (a == null || b == null) return a == b;
    return sameShape(a.left, b.left) && sameShape(a.right, b.right);
  }
}
