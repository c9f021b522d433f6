// SPDX-License-Identifier: Apache-2.0
// A level below a limit in a static object that no method changes.
public class Shared {
  static class Config { int max = 10; }

  private static final Config CONFIG = new Config();
  private int level;

  boolean valid() { return level <= CONFIG.max; }

  public void set(int v) { if (v <= CONFIG.max) level = v; }
}
