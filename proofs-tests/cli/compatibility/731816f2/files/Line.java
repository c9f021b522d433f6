public class Line {
  private static class Node { Node next; }
  private Node first, last;
  private int size;

  public void join() {
    Node n = new Node();
    if (last == null) first = n;
    else last.next = n;
    last = n;
    size++;
  }

  public void leave() { if (size > 0) { first = first.next; size--; } }
}
