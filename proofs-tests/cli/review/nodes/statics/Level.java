// SPDX-License-Identifier: Apache-2.0
// A level below limits that all objects share.
public class Level {
  static class Config { int max = 10; }

  static class Rule {
    int max = 10;
    Rule next;
  }

  private static int limit = 10;
  private static int calls;
  private static final Config CONFIG = new Config();
  private static final Rule RULE = new Rule();
  private int level;

  boolean valid() { return level <= limit && level <= CONFIG.max && level <= RULE.max; }

  public void set(int v) { if (v <= limit && v <= CONFIG.max && v <= RULE.max) level = v; }

  public void tighten() { limit = level; }

  public void tightenConfig() { CONFIG.max = level; }

  public void tightenRule() { RULE.max = level; }

  public void count() { calls++; }

  public static void zero() { limit = 0; }
}
