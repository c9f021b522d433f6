// SPDX-License-Identifier: Apache-2.0
// It keeps the two links that it is given, and another pair may cut them.
public class Pair {
  private Link first;
  boolean valid() { return first == null || first.next != null; }
  public void take(Link link) { if (link != null && link.next != null) first = link; }
  public void cut(Link link) { if (link != null && link != first) link.next = null; }
  public boolean isLinked(Link link) { return link != null && link.next != null; }
}
