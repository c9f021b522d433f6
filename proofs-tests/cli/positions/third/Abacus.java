// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;

/** An array whose checker writes cells of other arrays, which the methods must not rely on. */
public class Abacus {
  private final int[] beads;
  private final long[] counted = new long[1];
  private final byte[] weights = new byte[1];
  private int size;

  public Abacus(int room) {
    beads = new int[Math.max(room, 1)];
  }

  boolean valid() {
    if (beads == null || size < 0 || size > beads.length) return false;
    if (counted == null || counted.length != 1 || weights == null || weights.length != 1)
      return false;
    for (int i = 0; i < size; i++)
      if (beads[i] < 0) return false;
    counted[0] = size;
    Arrays.fill(weights, (byte) 1);
    if (size < beads.length) beads[size] = 0;
    return true;
  }

  public void add(int bead) {
    if (bead >= 0 && size < beads.length) beads[size++] = bead;
  }

  public void remove() {
    if (size > 0) beads[--size] = -1;
  }

  public int last() {
    return size > 0 ? beads[size - 1] : 0;
  }

  public int last_trustsCheckersCell() {
    return size > 0 ? beads[(int) counted[0] - 1] : 0;
  }

  public void shrink() {
    if (size > 0) size--;
  }

  public void shrink_trustsCheckersCell() {
    if (size > 0) size = (int) counted[0] - 1;
  }

  public int share() {
    return weights[0] == 0 ? 0 : size / weights[0];
  }

  public int share_trustsCheckersFill() {
    return size / weights[0];
  }

  public void extend() {
    if (size < beads.length) beads[size++] = 0;
  }

  public void extend_trustsClearedCell() {
    if (size < beads.length) size++;
  }
}
