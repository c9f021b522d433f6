public class Pile {
  private static class Node { Node next; }
  private Node top;
  private int size;

  public void push() { Node n = new Node(); n.next = top; top = n; size++; }

  public void pop() { if (size > 0) { top = top.next; size--; } }
}
