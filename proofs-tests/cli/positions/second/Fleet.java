// SPDX-License-Identifier: Apache-2.0
/** A list whose methods get nodes, which may belong to another list. */
public class Fleet {
  /** A handle that callers keep. */
  public static final class Ship {
    private Ship next, escort;

    private Ship() {}
  }

  private Ship first, guide;
  private int size;

  boolean valid() {
    int n = 0;
    for (Ship s = first; s != null; s = s.next)
      if (++n > size) return false;
    return n == size;
  }

  public Ship launch(Ship escort) {
    Ship s = new Ship();
    s.escort = guide = escort;
    s.next = first;
    first = s;
    size++;
    return s;
  }

  private boolean has(Ship ship) {
    for (Ship s = first; s != null; s = s.next)
      if (s == ship) return true;
    return false;
  }

  private void dropAfter(Ship ship) {
    if (ship.next == null) return;
    ship.next = ship.next.next;
    size--;
  }

  public void scrap(Ship ship) {
    if (has(ship)) dropAfter(ship);
  }

  public void scrap_cutsInHandler(Ship ship) {
    if (ship == null || size < 50) return;
    try {
      dropAfter(has(ship) ? ship : null);
    } catch (NullPointerException e) {
      ship.next = null;
    }
  }

  public void dismiss(Ship ship) {
    if (has(ship) && has(ship.escort)) dropAfter(ship);
  }

  public void dismiss_cutsEscort(Ship ship) {
    if (size > 50 && has(ship) && ship.escort != null && !has(ship.escort)) ship.escort.next = null;
  }

  public void pair(Ship ship, Ship other) {
    if (has(ship) && has(other)) dropAfter(other);
  }

  public void pair_cutsSecond(Ship ship, Ship other) {
    if (size > 50 && has(ship) && other != null && !has(other)) other.next = null;
  }

  public void salute(Ship ship) {
    if (has(ship) && ship != guide) dropAfter(ship);
  }

  public void salute_reassignsParameter(Ship ship) {
    if (size < 50 || !has(ship)) return;
    ship = guide;
    if (ship != null && !has(ship)) ship.next = null;
  }

  public void drill(Ship ship) {
    if (has(ship)) for (int i = 0; i < size; i++) ship.escort = null;
  }

  public void drill_cutsInLateRound(Ship ship) {
    if (ship == null || has(ship)) return;
    for (int i = 0; i < size; i++)
      if (i == 50) ship.next = null;
  }
}
