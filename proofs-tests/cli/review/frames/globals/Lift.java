// SPDX-License-Identifier: Apache-2.0
// A limit in a static rule, which the invariant compares with the rule that means none.
public class Lift {
  static class Rule { int max; Rule fallback; Rule(int max) { this.max = max; } }
  static final Rule NONE = new Rule(0);
  static Rule rule = new Rule(10);
  int load;
  public boolean valid() { return rule == null || rule == NONE || load <= rule.max; }
  public void tighten() { if (rule != null) rule.max = load; }
  public void unload() { if (load > 0) load--; }
}
