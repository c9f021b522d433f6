// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;
import java.util.List;

/** The checker asks a static list that is made from an array. */
public class Paper {
  private static final List<Integer> SIZES = Arrays.asList(3, 4, 5);
  private int size = 4;
  public void resize(int to) { if (SIZES.contains(to)) size = to; }
  boolean repOK() { return SIZES.indexOf(size) >= 0; }
}
