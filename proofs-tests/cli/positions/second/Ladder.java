// SPDX-License-Identifier: Apache-2.0
/** A list whose checkers are tail calls that change their receiver and swap their arguments. */
public class Ladder {
  static final class Rung {
    int height, side;
    Rung next;

    boolean falls() {
      if (next == null) return true;
      if (height <= next.height) return false;
      return next.falls();
    }
  }

  private Rung top;
  private int size, side;

  private static boolean alternates(Rung r, int here, int there) {
    if (r == null) return true;
    if (r.side != here) return false;
    return alternates(r.next, there, here);
  }

  private static int count(Rung r, int above) {
    if (r == null) return above;
    return count(r.next, above + 1);
  }

  boolean valid() {
    return (top == null || top.falls()) && count(top, 0) == size && alternates(top, side, ~side);
  }

  public void push(int height) {
    if (top != null && height <= top.height) return;
    Rung r = new Rung();
    r.height = height;
    r.side = side = ~side;
    r.next = top;
    top = r;
    size++;
  }

  public void pop() {
    if (top == null) return;
    top = top.next;
    side = ~side;
    size--;
  }

  public void pop_takesSecond() {
    if (size < 50) return;
    top.next = top.next.next;
    size--;
  }

  public void lower() {
    if (size > 1) top.height = top.next.height + 1;
  }

  public void lower_levelsDeepRung() {
    Rung r = top;
    for (int i = 0; i < 50 && r != null; i++) r = r.next;
    if (r != null && r.next != null) r.height = r.next.height;
  }

  public void trim() {
    if (size < 2) return;
    Rung r = top;
    while (r.next.next != null) r = r.next;
    r.next = null;
    size--;
  }

  public void trim_closesRing() {
    if (size < 50) return;
    Rung r = top;
    while (r.next.next != null) r = r.next;
    r.next = top;
    size--;
  }
}
