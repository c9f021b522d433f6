// SPDX-License-Identifier: Apache-2.0
/** The checker calls a getter that fills a cache. */
public class Hashing {
  private int side;
  private int area = -1;

  public void resize(int side) {
    if (side >= 0 && side < 100) {
      this.side = side;
      area = -1;
    }
  }

  public int area() {
    if (area < 0) area = 2 * side;
    return area;
  }

  public boolean repOK() { return side >= 0 && side < 100 && area() == 2 * side; }
}
