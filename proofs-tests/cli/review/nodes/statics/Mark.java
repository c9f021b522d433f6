// SPDX-License-Identifier: Apache-2.0
// A mark below a limit in a static array.
import java.util.Arrays;

public class Mark {
  private static final int[] MAX = {10};
  private int level;

  boolean valid() { return level <= MAX[0]; }

  public void set(int v) { if (v <= MAX[0]) level = v; }

  public void tighten() { Arrays.fill(MAX, level); }
}
