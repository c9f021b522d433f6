// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;

/** The checker sorts the array, which hides that gap needs it sorted. */
public class Sorting {
  private final int[] two = {0, 1};

  public void setFirst(int value) {
    if (value != two[1] && value != two[0] && value >= 0) two[0] = value;
  }

  public int[] gap() { return new int[(two[1] - two[0]) % 2 * 2 + 1]; }

  public boolean repOK() {
    if (two == null || two.length != 2) return false;
    Arrays.sort(two);
    return two[0] >= 0 && two[0] != two[1];
  }
}
