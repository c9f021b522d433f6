// SPDX-License-Identifier: Apache-2.0
/** A list whose checker starts at a node of its own, and leaves notes in the list's nodes. */
public class Muster {
  static final class Recruit {
    int behind;
    Recruit next, last;
  }

  private Recruit first;
  private int size;

  boolean valid() {
    Recruit last = new Recruit();
    int n = 0;
    for (Recruit r = first; r != null; r = r.next) {
      if (++n > size) return false;
      last = r;
    }
    if (first != null) {
      first.behind = n;
      first.last = last;
    }
    return n == size;
  }

  public void add() {
    Recruit r = new Recruit();
    r.next = first;
    first = r;
    size++;
  }

  public void dismiss() {
    if (first == null) return;
    size--;
    first = first.next;
  }

  public void dismiss_trustsCheckersNumber() {
    if (first == null) return;
    size = first.behind - 1;
    first = first.next;
  }

  public void enlist() {
    if (first == null) return;
    Recruit last = first;
    while (last.next != null) last = last.next;
    last.next = new Recruit();
    size++;
  }

  public void enlist_trustsCheckersLink() {
    if (first == null) return;
    first.last.next = new Recruit();
    size++;
  }

  public int ration(int bread) {
    return first == null ? 0 : bread / size;
  }

  public int ration_dividesByCheckersNumber(int bread) {
    return first == null ? 0 : bread / first.behind;
  }
}
