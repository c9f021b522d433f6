// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;

/** A list whose methods get nodes, and load them up to a limit that another list may not have. */
public class Marina {
  /** A handle that callers keep. */
  public static final class Boat {
    private final int[] hold = new int[1];
    private int number, draught;
    private Boat next;

    private Boat() {}
  }

  private final int limit;
  private Boat first;
  private int size;

  public Marina(int limit) {
    this.limit = Math.max(limit, 0);
  }

  boolean valid() {
    int n = 0;
    for (Boat b = first; b != null; b = b.next) {
      if (++n > size || b.draught > limit) return false;
      if (b.hold == null || b.hold.length != 1 || b.hold[0] > limit) return false;
    }
    return n == size && limit >= 0;
  }

  public Boat launch(int number) {
    Boat b = new Boat();
    b.number = number;
    b.next = first;
    first = b;
    size++;
    return b;
  }

  private boolean has(Boat boat) {
    for (Boat b = first; b != null; b = b.next)
      if (b == boat) return true;
    return false;
  }

  private boolean mayTake(Boat boat) {
    return size > 50 && boat != null && boat.hold != null && boat.hold.length == 1;
  }

  public void load(Boat boat) {
    if (has(boat)) Arrays.fill(boat.hold, limit);
  }

  public void load_fillsForeignHold(Boat boat) {
    if (has(boat) || mayTake(boat)) Arrays.fill(boat.hold, limit);
  }

  public void restock(Boat boat) {
    if (has(boat)) System.arraycopy(new int[] {limit}, 0, boat.hold, 0, 1);
  }

  public void restock_copiesIntoForeignHold(Boat boat) {
    if (has(boat) || mayTake(boat)) System.arraycopy(new int[] {limit}, 0, boat.hold, 0, 1);
  }

  public void moor(Boat boat) {
    for (Boat b = first; b != null; b = b.next)
      if (b == boat) {
        boat.draught = limit;
        return;
      }
  }

  public void moor_findsByNumber(Boat boat) {
    for (Boat b = first; b != null; b = b.next)
      if (b == boat || mayTake(boat) && b.number == boat.number) {
        boat.draught = limit;
        return;
      }
  }

  public void tow(Boat boat) {
    if (!has(boat)) throw new IllegalArgumentException();
    boat.draught = limit;
  }

  public void tow_writesBeforeRefusal(Boat boat) {
    if (mayTake(boat)) boat.draught = limit;
    if (!has(boat)) throw new IllegalArgumentException();
    boat.draught = limit;
  }

  public void trim(Boat boat) {
    if (has(boat)) for (Boat b = boat; b != null; b = b.next) b.draught = limit;
  }

  public void trim_sweepsFromForeignBoat(Boat boat) {
    if (!has(boat) && !mayTake(boat)) return;
    Boat b = boat;
    for (int i = 0; i < size && b != null; i++) {
      if (i == 40) b.draught = limit;
      b = b.next;
    }
  }
}
