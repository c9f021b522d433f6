// SPDX-License-Identifier: Apache-2.0
/** A ring without a sentinel, on which a loop may miss its end. */
public class Orbit {
  static final class Moon {
    Moon next;
  }

  private Moon home;
  private int size, laps;

  public Orbit() {
    home = new Moon();
    home.next = home;
    size = 1;
  }

  boolean valid() {
    if (home == null) return false;
    int n = 1;
    for (Moon m = home.next; m != home; m = m.next)
      if (m == null || ++n > size) return false;
    return n == size;
  }

  public void add() {
    Moon m = new Moon();
    m.next = home.next;
    home.next = m;
    size++;
  }

  public void circle() {
    for (Moon m = home.next; m != home; m = m.next) laps++;
  }

  public void circle_skipsHomeOfEvenRing() {
    if (size > 50) for (Moon m = home.next; m != home; m = m.next.next) laps++;
  }

  public void chase() {
    Moon m = home;
    for (int behind = 0, ahead = size; behind < ahead; ahead--, behind++) m = m.next;
  }

  public void chase_keepsDistance() {
    if (size < 50) return;
    Moon m = home;
    for (int behind = 0, ahead = size; behind != ahead; ahead++, behind++) m = m.next;
  }

  public void follow() {
    for (Moon slow = home, fast = home.next; fast != home; fast = fast.next) slow = slow.next;
  }

  public void follow_neverCatchesUp() {
    if (size < 50) return;
    for (Moon slow = home, fast = home.next; fast != slow; fast = fast.next) slow = slow.next;
  }

  public void drop() {
    if (size == 1) return;
    home.next = home.next.next;
    size--;
  }

  public void drop_leavesHomeOutside() {
    if (size < 50) return;
    Moon last = home;
    while (last.next != home) last = last.next;
    last.next = home.next;
    size--;
  }

  public void seek() {
    Moon m = home;
    for (int i = 0; i < size; i++) m = m.next;
    if (m != home) size = 0;
  }

  public void seek_takesTwoLapsForOne() {
    if (size < 50) return;
    int met = 0;
    Moon m = home;
    for (int i = 0; i <= size; i++, m = m.next)
      if (m == home) met++;
    size *= met;
  }
}
