// SPDX-License-Identifier: Apache-2.0
// A top-level class with a dollar in its name.
public class My$C {
  public int share(int parts) {
    return 6 / parts;
  }

  public int last() {
    int[] none = new int[0];
    return none[none.length - 1];
  }
}
