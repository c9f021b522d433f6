// SPDX-License-Identifier: Apache-2.0
// A list that reports into an object of the caller, one of whose fields has the name of a node's.
public class Peak {
  static class Node { int value; Node next; }
  static class Result { int value; int first; }
  Node head;
  public boolean valid() { for (Node n = head; n != null; n = n.next) if (n.value < 0) return false; return true; }
  public void intoValue(Result r) { if (r != null && head != null) r.value = head.value; }
  public void intoFirst(Result r) { if (r != null && head != null) r.first = head.value; }
}
