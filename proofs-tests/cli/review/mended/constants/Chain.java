// SPDX-License-Identifier: Apache-2.0
/** The constant is the empty list. */
public final class Chain {
  public static final Chain EMPTY = new Chain(0, null);
  private final int size;
  private final Chain rest;
  private Chain(int size, Chain rest) {
    this.size = size;
    this.rest = rest;
  }

  public int size() { return size; }

  public boolean repOK() { return rest == null ? size == 0 : size > 0; }
}
