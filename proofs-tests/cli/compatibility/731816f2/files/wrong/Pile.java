public class Pile {
  private static class Node { Node next; }
  private Node top;
  private int size;

  public void push() { Node n = new Node(); n.next = top; top = n; size++; }

  public void pop() {
    if (top == null) throw new java.util.NoSuchElementException();
    top = top.next;
    size--;
  }

  public boolean isEmpty() { return size <= 1; }
}
