// SPDX-License-Identifier: Apache-2.0
/** A list whose checker negates its recursive call, which is therefore no jump. */
public class Zigzag {
  static final class Turn {
    Turn next;
  }

  private Turn first;
  private int pairs;

  private static boolean isEven(Turn t) {
    if (t == null) return true;
    if (isEven(t.next)) return false;
    return true;
  }

  boolean valid() {
    return isEven(first);
  }

  private void turn() {
    Turn t = new Turn();
    t.next = first;
    first = t;
  }

  public void add() {
    turn();
    turn();
    pairs++;
  }

  public void add_turnsOnceWhenLong() {
    turn();
    if (pairs++ < 50) turn();
  }
}
