// SPDX-License-Identifier: Apache-2.0
/** A coloured binary tree without keys. The black height is that of its left edge. */
record Shape(Shape left, Shape right, boolean red, int size, int blackHeight, int rank) {
  static final Shape EMPTY = new Shape(null, null, false, 0, 0, 0);

  static Shape of(Shape left, Shape right, boolean red) {
    return new Shape(left, right, red, left.size + right.size + 1, left.blackHeight + (red ? 0 : 1), right.rank + 1);
  }
}
