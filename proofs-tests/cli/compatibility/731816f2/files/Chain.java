public class Chain {
  private static class Node { Node next; }
  private Node first;
  private int size;

  boolean valid() { return size == length(first); }
  private static int length(Node n) { return n == null ? 0 : 1 + length(n.next); }

  public void push() { Node n = new Node(); n.next = first; first = n; size++; }
  public void drop() { if (first != null) first = first.next; }
  public void forget() { size = 0; }
}
