// SPDX-License-Identifier: Apache-2.0
/** A counted list. Its loops catch failures, box numbers and start classes. */
public class Convoy {
  static class Truck {
    int load;
    Truck next;
  }

  static final class Tanker extends Truck {
    int litres;
  }

  private static final class Tolls {
    static final int[] RATES = new int[Integer.signum(-1)];
  }

  private Truck lead;
  private int trucks;

  boolean valid() {
    int n = 0;
    for (Truck t = lead; t != null; t = t.next)
      if (++n > trucks) return false;
    return n == trucks;
  }

  public void add(int load, boolean isTanker) {
    Truck t = isTanker ? new Tanker() : new Truck();
    t.load = load;
    t.next = lead;
    lead = t;
    trucks++;
  }

  public void share() {
    int n = 0;
    try {
      for (Truck t = lead; t != null; t = t.next, n++) t.load = 100 / (50 - n);
    } catch (ArithmeticException e) {
      return;
    }
    trucks = n;
  }

  public void share_countsInHandler() {
    int n = 0;
    try {
      for (Truck t = lead; t != null; t = t.next, n++) t.load = 100 / (50 - n);
    } catch (ArithmeticException e) {
      trucks = n;
    }
  }

  public void recount() {
    trucks = 0;
    for (Truck t = lead; t != null; t = t.next) {
      try {
        if (t.load == 0) continue;
        t.load = 0;
      } finally {
        trucks++;
      }
    }
  }

  public void recount_returnsThroughFinally() {
    int n = 0;
    try {
      for (Truck t = lead; t != null; t = t.next)
        if (++n > 50 && t.load == 0) return;
    } finally {
      trucks = n;
    }
  }

  public void compare() {
    int n = 0;
    for (Truck t = lead; t != null; t = t.next) n++;
    if (!Integer.valueOf(n).equals(trucks)) lead = null;
  }

  public void compare_boxesByIdentity() {
    int n = 0;
    for (Truck t = lead; t != null; t = t.next) n++;
    if (Integer.valueOf(n) != Integer.valueOf(trucks)) lead = null;
  }

  public void drain() {
    for (Truck t = lead; t != null; t = t.next)
      if (t instanceof Tanker) ((Tanker) t).litres = 0;
  }

  public void drain_testsOnlyLead() {
    if (trucks < 50 || !(lead instanceof Tanker)) return;
    for (Truck t = lead; t != null; t = t.next) ((Tanker) t).litres = 0;
  }

  public void pay() {
    int n = 0;
    for (Truck t = lead; t != null; t = t.next)
      if (++n > 50) t.load = 0;
  }

  public void pay_startsBrokenClass() {
    int n = 0;
    for (Truck t = lead; t != null; t = t.next)
      if (++n > 50) t.load = Tolls.RATES.length;
  }
}
