// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;

/** Only the checker fills a static table. */
public class Tabling {
  private static final int[] SCALES = new int[2];
  private int count;
  public int scaled() { return count / SCALES[0]; }
  boolean repOK() {
    Arrays.fill(SCALES, 10);
    return count >= 0;
  }
}
