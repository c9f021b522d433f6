// SPDX-License-Identifier: Apache-2.0
import java.util.HashSet;
import java.util.Set;

/** A list of distinct generic elements, which the checker's set compares by `equals`. */
public class Guests<E> {
  static final class Seat<E> {
    E guest;
    Seat<E> next;
  }

  private Seat<E> first;
  private int size;

  boolean valid() {
    Set<E> seen = new HashSet<>();
    for (Seat<E> s = first; s != null; s = s.next)
      if (s.guest == null || !seen.add(s.guest)) return false;
    return seen.size() == size;
  }

  private void seat(E guest) {
    Seat<E> s = new Seat<>();
    s.guest = guest;
    s.next = first;
    first = s;
    size++;
  }

  public void add(E guest) {
    if (guest == null) return;
    for (Seat<E> s = first; s != null; s = s.next)
      if (guest.equals(s.guest)) return;
    seat(guest);
  }

  public void add_comparesByIdentity(E guest) {
    if (guest == null) return;
    for (Seat<E> s = first; s != null; s = s.next)
      if (guest == s.guest) return;
    seat(guest);
  }
}
