// SPDX-License-Identifier: Apache-2.0
// A level below a limit in a static field that no method writes.
public class Fixed {
  private static int limit = 10;
  private int level;

  boolean valid() { return level <= limit; }

  public void set(int v) { if (v <= limit) level = v; }
}
