// SPDX-License-Identifier: Apache-2.0
/** A list whose checker writes fields. A caller need not run it before a method. */
public class Patrol {
  static final class Post {
    Post next;
  }

  private Post first, lastSeen;
  private int size, counted;
  private boolean isChecked;

  boolean valid() {
    int n = 0;
    Post last = null;
    for (Post p = first; p != null; p = p.next) {
      if (++n > size) return false;
      last = p;
    }
    counted = n;
    lastSeen = last;
    isChecked = true;
    return n == size;
  }

  public void add() {
    Post p = new Post();
    p.next = first;
    first = p;
    size++;
    isChecked = false;
  }

  public void remove() {
    if (first == null) return;
    first = first.next;
    size--;
  }

  public void remove_trustsCheckersCount() {
    if (size < 50) return;
    first = first.next;
    size = counted - 1;
  }

  public void extend() {
    if (size < 50) return;
    Post last = first;
    while (last.next != null) last = last.next;
    last.next = new Post();
    size++;
  }

  public void extend_trustsCheckersLast() {
    if (size < 50) return;
    lastSeen.next = new Post();
    size++;
  }

  public int share() {
    return size > 50 ? 100 / size : 0;
  }

  public int share_trustsCheckersFlag() {
    return size > 50 ? 100 / (isChecked ? size : 0) : 0;
  }
}
