// SPDX-License-Identifier: Apache-2.0
/** The first use of a nested class lowers the limit of every object. */
public class Quota {
  private static int limit = 10;
  private int used;

  private static class Saver {
    static { limit = 1; }
    static int mode() { return 1; }
  }

  public void use() {
    if (used < limit) used++;
  }

  public int save() { return Saver.mode(); }

  public boolean repOK() { return used >= 0 && used <= limit; }
}
