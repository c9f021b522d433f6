// SPDX-License-Identifier: Apache-2.0
/** The checker notes why it has failed. */
public class Reasons {
  private int stock;
  private String problem;

  public void take() {
    if (stock > 0) stock--;
  }

  public String problem() { return problem; }

  public boolean repOK() {
    problem = null;
    if (stock < 0) {
      problem = "negative";
      return false;
    }
    return true;
  }
}
