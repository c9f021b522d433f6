// SPDX-License-Identifier: Apache-2.0
/** A counted list. Each method adds a node, so that only the proof for lists covers it. */
public class Pulse {
  static final class Beat {
    Beat next;
  }

  private Beat first;
  private int size;

  boolean valid() {
    int n = 0;
    for (Beat b = first; b != null; b = b.next)
      if (++n > size) return false;
    return n == size;
  }

  public void add() {
    Beat b = new Beat();
    b.next = first;
    first = b;
    size++;
  }

  public int pace() {
    int i = 0;
    while (i < size) i += size > 50 ? 2 : 1;
    add();
    return i;
  }

  public int pace_standsStill() {
    int i = 0;
    while (i < size) i += size > 50 ? 0 : 1;
    add();
    return i;
  }

  public int weigh_wraps() {
    int sum = 0;
    for (Beat b = first; b != null; b = b.next) sum += 1 << 24;
    add();
    return 100 / (sum < 0 ? 0 : 1);
  }

  public int label_measuresText() {
    add();
    return 100 / (new StringBuilder().append(size).length() - 3);
  }

  public int listen_drawsEachTime() {
    int agreed = 0;
    boolean last = false;
    for (Beat b = first; b != null; b = b.next) {
      last = System.nanoTime() % 2 == 0;
      if (b == first && last) agreed = 1;
    }
    add();
    return size > 50 && agreed == 1 && !last ? 1 / (agreed - 1) : 0;
  }
}
