// SPDX-License-Identifier: Apache-2.0
/** The checker notes its last complaint. */
public class Noting {
  private int count;
  private String complaint;

  public void add() {
    if (count < 9) count++;
  }

  public boolean repOK() {
    if (count < 0) {
      complaint = "negative";
      return false;
    }
    return true;
  }
}
