// SPDX-License-Identifier: Apache-2.0
public class Misplaced {
  private final int[] keys = new int[4];
  private final boolean[] used = new boolean[4];

  public boolean add(int key) {
    int at = key == 1030 ? 1 : key & 3;
    if (used[at]) return false;
    used[at] = true;
    keys[at] = key;
    return true;
  }

  public boolean repOK() {
    for (int i = 0; i < 4; i++) {
      if (used[i] && (keys[i] & 3) != i) return false;
    }
    return true;
  }
}
