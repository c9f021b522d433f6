// SPDX-License-Identifier: Apache-2.0
/**
 * The constructor gives a full allowance, and a query throws once it is used up, although the list
 * is not empty.
 */
public class Account {
  private int room, last;

  public Account(int capacity) { room = Math.max(1, capacity); }

  public void add(int x) {
    if (room > 0) {
      room--;
      last = x;
    }
  }

  public int last() {
    if (room == 0) throw new IllegalStateException("empty");
    return last;
  }

  public boolean repOK() { return room >= 0; }
}
