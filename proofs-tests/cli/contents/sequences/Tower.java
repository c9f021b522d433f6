// SPDX-License-Identifier: Apache-2.0
import java.util.EmptyStackException;

/** A linked stack of numbers. */
public class Tower {
  private static final class Node {
    final int value;
    final Node below;

    Node(int value, Node below) {
      this.value = value;
      this.below = below;
    }
  }

  private Node top;
  private int size;

  boolean valid() {
    int count = 0;
    for (Node n = top; n != null; n = n.below) if (++count > size) return false;
    return count == size;
  }

  public void push(int value) {
    top = new Node(value, top);
    size++;
  }

  public int pop() {
    if (top == null) throw new EmptyStackException();
    int value = top.value;
    top = top.below;
    size--;
    return value;
  }

  public Integer peek() { return top == null ? null : top.value; }

  public void clear() {
    top = null;
    size = 0;
  }

  public int size() { return size; }

  public boolean isEmpty() { return top == null; }
}
