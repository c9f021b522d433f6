// SPDX-License-Identifier: Apache-2.0
package zoo;

/** Each method fails on a class of another package. */
public class Vet {
  public static int area(Shape s) {
    if (s == null) return 0;
    if (s instanceof Circle c) return 3 * c.radius * c.radius;
    if (s instanceof Square q) return q.side * q.side;
    throw new AssertionError("unknown shape");
  }
  public static int width(Shape s) {
    if (s == null) return 0;
    return s instanceof Circle c ? 2 * c.radius : ((Square) s).side;
  }
  public static int habitat(Animal a) {
    int[] rooms = {1, 2};
    int skills = 0;
    if (a instanceof Swims) skills++;
    if (a instanceof Flies) skills++;
    return rooms[skills];
  }
  public static Bird bird(Animal a) { return a instanceof Flies ? (Bird) a : null; }
  public static int guarded(Cage c) {
    return c == null ? 0 : 100 / (c.animal instanceof Bites ? 0 : 1);
  }
  public static int firstOf(Animal[] all) {
    return all == null || all.length == 0 ? 0 : 100 / (all[0] instanceof Bites ? 0 : 1);
  }
  public static int sortable(Ticket t) { return 100 / (t instanceof Comparable ? 0 : 1); }
  public static int anything(Object o) { return o instanceof Swims ? ((Fish) o).legs : 0; }
  public static int swimmer(Swims s) { return s == null ? 0 : ((Fish) s).legs; }
  public static int handle(Problem p) {
    if (p == null) return 0;
    try {
      throw p;
    } catch (Hunger e) {
      return 1;
    }
  }
  public static int store(Ticket t) {
    return t == null ? 0 : 100 / (t.getClass().equals(Ticket.class) ? 1 : 0);
  }
  public static int feed(Food f) { return f == null ? 0 : 100 / f.portions(); }
}
