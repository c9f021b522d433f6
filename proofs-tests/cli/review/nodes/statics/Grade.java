// SPDX-License-Identifier: Apache-2.0
// A grade below a limit that a static chain of rules holds.
public class Grade {
  static class Rule {
    int max = 10;
    Rule next;
  }

  private static Rule rule = new Rule();
  private int level;

  boolean valid() { return rule != null && level <= rule.max; }

  public void set(int v) { if (v <= rule.max) level = v; }

  public void tighten() { rule.max = level; }
}
