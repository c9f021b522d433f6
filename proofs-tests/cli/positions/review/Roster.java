// SPDX-License-Identifier: Apache-2.0
import java.util.HashSet;
import java.util.Set;

/** A list whose checker asks its set of visited nodes several questions. */
public class Roster {
  static final class Member {
    Member next;
  }

  private Member first, onDuty;
  private int size;
  private boolean isIdle = true;

  boolean valid() {
    Set<Member> seen = new HashSet<>();
    for (Member m = first; m != null; m = m.next)
      if (!seen.add(m)) return false;
    if (onDuty != null && !seen.contains(onDuty)) return false;
    return seen.size() == size && seen.isEmpty() == isIdle;
  }

  public void join() {
    Member m = new Member();
    m.next = first;
    first = m;
    size++;
    isIdle = false;
  }

  public void join_idlesWhenLong() {
    join();
    isIdle = size > 50;
  }

  public void leave() {
    if (first == null) return;
    if (onDuty == first) onDuty = null;
    first = first.next;
    isIdle = --size == 0;
  }

  public void leave_staysOnDuty() {
    if (size < 50) return;
    first = first.next;
    size--;
  }

  public void relieve() {
    onDuty = onDuty == null ? first : onDuty.next;
  }

  public void relieve_byStranger() {
    if (size > 50 && onDuty != null && onDuty.next == null) onDuty = new Member();
  }

  public void dropSecond() {
    if (size < 2) return;
    if (onDuty == first.next) onDuty = first;
    first.next = first.next.next;
    size--;
  }

  public void dropSecond_testsFirst() {
    if (size < 50) return;
    if (onDuty == first) onDuty = null;
    first.next = first.next.next;
    size--;
  }

  public void rotate() {
    if (size < 2) return;
    Member old = first, last = first;
    while (last.next != null) last = last.next;
    first = old.next;
    last.next = old;
    old.next = null;
  }

  public void rotate_closesRing() {
    if (size < 50) return;
    Member old = first, last = first;
    while (last.next != null) last = last.next;
    first = old.next;
    last.next = old;
  }
}
