// SPDX-License-Identifier: Apache-2.0
/** A doubly linked ring with a sentinel. */
public class Necklace {
  static final class Bead {
    int colour;
    Bead next, previous;
  }

  private final Bead clasp = new Bead();
  private int size;

  public Necklace() {
    clasp.next = clasp.previous = clasp;
  }

  boolean valid() {
    if (clasp == null || size < 0) return false;
    Bead at = clasp;
    for (int n = 0; n <= size; n++) {
      if (at.next == null || at.next.previous != at) return false;
      at = at.next;
      if (at == clasp) return n == size;
    }
    return false;
  }

  public void remove(int colour) {
    Bead at = clasp.next;
    while (at != clasp && at.colour != colour) at = at.next;
    if (at != clasp) unlink(at);
  }

  public void remove_takesClasp(int colour) {
    if (size < 50) return;
    Bead at = clasp.next;
    while (at != clasp && at.colour != colour) at = at.next;
    unlink(at);
  }

  public void removeAt(int index) {
    if (index < 0 || index >= size) return;
    Bead at = clasp.previous;
    for (int i = size - 1; i > index; i--) at = at.previous;
    unlink(at);
  }

  public void removeAt_goesRound(int index) {
    if (index < 0 || size < 50) return;
    Bead at = clasp.next;
    for (int i = 0; i < index; i++) at = at.next;
    unlink(at);
  }

  public void reverse() {
    Bead at = clasp;
    do {
      at = flip(at);
    } while (at != clasp);
  }

  public void reverse_skipsClasp() {
    if (size < 50) return;
    Bead at = clasp.next;
    while (at != clasp) at = flip(at);
  }

  public boolean has(int colour) {
    clasp.colour = colour;
    Bead at = clasp.next;
    while (at.colour != colour) at = at.next;
    return at != clasp;
  }

  public boolean has_forgetsStopper(int colour) {
    if (size < 50) clasp.colour = colour;
    Bead at = clasp.next;
    while (at.colour != colour) at = at.next;
    return at != clasp;
  }

  public void shorten(int to) {
    while (size > 0 && size > to) unlink(clasp.next);
  }

  public void shorten_belowZero(int to) {
    if (size < 50) return;
    while (size > to) unlink(clasp.next);
  }

  private void unlink(Bead at) {
    at.previous.next = at.next;
    at.next.previous = at.previous;
    size--;
  }

  private static Bead flip(Bead at) {
    Bead next = at.next;
    at.next = at.previous;
    at.previous = next;
    return next;
  }
}
