// SPDX-License-Identifier: Apache-2.0
// Limits in a static chain that ends at a sentinel.
public class Parcel {
  static class Rule { int max; int uses; Rule next; Rule(int max, Rule next) { this.max = max; this.next = next; } }
  static final Rule NONE = new Rule(0, null);
  static final Rule RULES = new Rule(30, new Rule(20, NONE));
  int weight;
  public boolean valid() { if (RULES == NONE) return true; for (Rule r = RULES; r != NONE; r = r.next) if (weight > r.max) return false; return true; }
  public void tighten() { RULES.max = weight; }
  public void insertRule() { RULES.next = new Rule(weight, RULES.next); }
  public void forbid() { RULES.max = 0; }
  public void lighten() { if (weight > 0) weight--; }
  public void burden() { weight++; }
}
