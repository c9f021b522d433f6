// SPDX-License-Identifier: Apache-2.0
/** One constructor takes a first key, and the other makes an empty list with a header. */
public class Headed {
  private static class Node {
    int key;
    Node next;
  }
  private final Node header = new Node();
  private String name;

  public Headed(int first) {
    header.next = new Node();
    header.next.key = first;
  }

  public Headed(String name) { this.name = name; }

  public int first() {
    if (header.next == null) throw new IllegalStateException();
    return header.next.key;
  }

  public boolean repOK() { return header != null && header.next != header; }
}
