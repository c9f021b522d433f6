// SPDX-License-Identifier: Apache-2.0
/** The checker fills a local array. */
public class Copying {
  private int first, second = 1;

  public void swap() {
    int old = first;
    first = second;
    second = old;
  }

  public boolean repOK() {
    if (first < 0 || first > 1 || second < 0 || second > 1) return false;
    boolean[] seen = new boolean[2];
    seen[first] = true;
    return !seen[second];
  }
}
