// SPDX-License-Identifier: Apache-2.0
/** The contents leave the ring only through the caller's array. */
public class Ring {
  private final int[] cells = new int[4];
  private int first, count;

  public boolean write(int[] block) {
    if (block.length > cells.length - count) return false;
    int end = (first + count) % cells.length, near = Math.min(block.length, cells.length - end);
    System.arraycopy(block, 0, cells, end, near);
    System.arraycopy(block, near, cells, 0, block.length - near);
    count += block.length;
    return true;
  }

  public void read(int[] into) {
    for (int i = 0; i < into.length && count > 0; i++, count--) {
      into[i] = cells[first];
      first = (first + 1) % cells.length;
    }
  }
}
