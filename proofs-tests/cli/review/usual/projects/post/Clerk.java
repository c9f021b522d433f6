// SPDX-License-Identifier: Apache-2.0
package post;

/** These methods fail on no class of the project. */
public class Clerk {
  public static int weight(Letter l) { return l == null ? 0 : l.grams; }
  public static int perSheet(Letter l) { return l == null ? 0 : l.grams / l.sheets(); }
  public static int each(Stamp s) { return s == null ? 0 : s.cents / s.count(); }
  public static Rule orStandard(Rule r) { return r == null ? new Standard() : r; }
  public static int usual(Letter l) { return l == null ? 0 : l.grams / new Letter().stamps(); }
  public static int guarded(Stamp s, int n) {
    try {
      return s == null ? 0 : s.cents / n;
    } catch (ArithmeticException e) {
      return 0;
    }
  }
  public static int local(Zone z) { return z instanceof Inland in ? 100 / in.number() : 0; }
}
