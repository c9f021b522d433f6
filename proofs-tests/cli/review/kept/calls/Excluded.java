// SPDX-License-Identifier: Apache-2.0
/** Only the unchecked setter can break the checker. */
public class Excluded {
  private int count;

  public void unsafeSet(int value) { count = value; }

  public void drop() {
    if (count > 0) count--;
  }

  public boolean repOK() { return count >= 0; }
}
