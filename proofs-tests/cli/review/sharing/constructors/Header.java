// SPDX-License-Identifier: Apache-2.0
// A constructor that may refuse its argument and builds an inner node after the test.
public class Header {
  private int n;
  boolean valid() { return n > 0; }
  public void set(int v) { if (v > 0) n = v; }
  private final class Node { int get() { return n; } }
  private final Node head;
  public Header(int v) { if (v <= 0) throw new IllegalArgumentException(); n = v; head = new Node(); }
}
