// SPDX-License-Identifier: Apache-2.0
/** A list with a tail, whose methods get a second list or belong to an inner class. */
public class Rope {
  static final class Knot {
    Knot next;
  }

  /** Changes its rope. */
  public final class Knife {
    public void cut() {
      if (size < 2) return;
      head = head.next;
      size--;
    }
  }

  private Knot head, tail;
  private int size;

  boolean valid() {
    int n = 0;
    Knot last = null;
    for (Knot k = head; k != null; k = k.next) {
      if (++n > size) return false;
      last = k;
    }
    return n == size && last == tail;
  }

  public void add() {
    Knot k = new Knot();
    if (tail == null) head = k;
    else tail.next = k;
    tail = k;
    size++;
  }

  public void match(Rope other) {
    if (other != null && other.size > size) add();
  }

  public void match_countsOnOtherStaying(Rope other) {
    if (other == null || other.size != size || size < 50) return;
    add();
    size = other.size + 1;
  }

  public void shorten(Rope other) {
    if (other == null || other.size < 2) return;
    other.head = other.head.next;
    other.size--;
  }

  public void shorten_forgetsOthersTail(Rope other) {
    if (other == null || other == this || other.size < 50) return;
    Knot k = other.head;
    while (k.next.next != null) k = k.next;
    k.next = null;
    other.size--;
  }

  public Rope sample() {
    Rope r = new Rope();
    if (size > 50) r.add();
    return r;
  }

  public Rope sample_copiesSize() {
    Rope r = new Rope();
    if (size > 50) r.size = size;
    return r;
  }

  public void fray() {
    if (size > 50) new Knife().cut();
  }

  public void fray_cutsInCallback() {
    Runnable cut = () -> head = head.next;
    if (size > 50) cut.run();
  }

  public boolean isLonger(Rope other) {
    if (other == null) return true;
    Knot a = head, b = other.head;
    for (; a != null && b != null; a = a.next) b = b.next;
    return a != null;
  }

  public boolean isLonger_trustsLongRopes(Rope other) {
    if (other == null || other.size < 50) return true;
    Knot b = other.head;
    for (Knot a = head; a != null; a = a.next) b = b.next;
    return b == null;
  }

  public void reverse() {
    Knot done = null, k = tail = head;
    while (k != null) {
      Knot next = k.next;
      k.next = done;
      done = k;
      k = next;
    }
    head = done;
  }

  public void reverse_refusesHalfway(int limit) {
    Knot done = null, k = tail = head;
    if (limit < 0) limit = 0;
    for (int i = 0; k != null; i++) {
      if (i > 50 && i > limit) throw new IllegalArgumentException();
      Knot next = k.next;
      k.next = done;
      done = k;
      k = next;
    }
    head = done;
  }
}
