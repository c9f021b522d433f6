// SPDX-License-Identifier: Apache-2.0
/** The field of the enum is not final, but only its constructor writes it. */
public class Sized {
  public enum Size {
    SMALL(2),
    LARGE(5);
    private int most;
    Size(int most) { this.most = most; }
  }
  private Size size = Size.SMALL;
  private int count;

  public void reset(Size to) {
    if (to != null) {
      size = to;
      count = 0;
    }
  }

  public void add() {
    if (count < size.most) count++;
  }

  public boolean repOK() { return size != null && count >= 0 && count <= size.most; }
}
