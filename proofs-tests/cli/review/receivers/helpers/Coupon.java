// SPDX-License-Identifier: Apache-2.0
// A coupon that checks itself with a lambda.
import java.util.function.Predicate;
public class Coupon {
  Coupon replaces;
  int percent;
  public boolean valid() { Predicate<Coupon> p = c -> c.percent >= 0 && c.replaces != c; return p.test(this); }
  public void set(int to) { if (to >= 0) percent = to; }
  public void cut() { percent--; }
}
