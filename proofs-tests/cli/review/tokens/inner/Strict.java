// SPDX-License-Identifier: Apache-2.0
// An inner node whose outer object the checker compares with this.
public class Strict {
  private final class Node {
    int weight;
    Strict owner() { return Strict.this; }
    void set(int w) { weight = w; total = w; }
  }
  private Node head;
  private int total;
  public boolean valid() { return head == null || (head.owner() == this && head.weight == total); }
  public void open(int w) { Node n = new Node(); n.set(w); head = n; }
  public void set(int w) { if (head != null) head.set(w); }
  public void direct(int w) { if (head != null) { head.weight = w; total = w; } }
  public void spoil(int w) { total = w; }
}
