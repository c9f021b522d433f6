// SPDX-License-Identifier: Apache-2.0
package post;

import java.util.ArrayList;

/** Each method fails on a class or a lambda of another package. */
public class Sorter {
  public static int speed(Rule r) { return r == null ? 0 : 100 / r.days(); }
  public static int capped(Rule r) { return r == null ? 0 : abroad.Rules.most() / r.days(); }
  public static int zoned(Zone z) { return z == null ? 0 : 100 / z.number(); }
  public static int affordable(Fee f) { return f == null ? 0 : abroad.Fees.most() / f.cents(); }
  public static int fitting(Sized s) { return s == null ? 0 : 100 / s.width(); }
  public static int driven(Van v) { return v == null ? 0 : v.trips(); }
  public static int listed(ArrayList<Letter> all) {
    return all == null || all.isEmpty() || all.get(0) == null ? 0 : 100 / all.get(0).stamps();
  }
}
