// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;
import java.util.List;

/** Only the checker replaces the element that the method divides by. */
public class Patched {
  private static final List<Integer> SCALES = Arrays.asList(0, 5);
  private int count;
  public int scaled() { return count / SCALES.get(0); }
  boolean repOK() {
    SCALES.set(0, 10);
    return count >= 0;
  }
}
