// SPDX-License-Identifier: Apache-2.0
/** The field of the enum is neither private nor final, and nothing writes it. */
public class Plain {
  enum Size {
    SMALL(2),
    LARGE(5);
    int most;
    Size(int most) { this.most = most; }
  }
  private Size size = Size.SMALL;
  private int count;

  public void grow() {
    size = Size.LARGE;
    count = 0;
  }

  public boolean repOK() { return size != null && count >= 0 && count <= size.most; }
}
