// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;

/** Bytes with indices that count no elements, so nothing bounds them. */
public class Tape {
  private byte[] cells;
  private int last, mark;

  public Tape(int length) {
    cells = new byte[Math.max(length, 1)];
    last = cells.length - 1;
  }

  boolean valid() {
    return cells != null && last == cells.length - 1 && mark >= 0 && mark <= last;
  }

  public void seek(int to) {
    if (to >= 0 && to <= last) mark = to;
  }

  public void grow() {
    if (cells.length > 1 << 29) return;
    cells = new byte[2 * cells.length];
    last = cells.length - 1;
  }

  public void grow_doublesEmptyTape() {
    cells = new byte[2 * cells.length];
    last = cells.length - 1;
  }

  public byte middle() {
    return cells[mark + (last - mark) / 2];
  }

  public byte middle_sumWraps() {
    return cells[(mark + last) / 2];
  }

  public void erase(int count) {
    if (count >= 0 && count <= last - mark) Arrays.fill(cells, mark, mark + count, (byte) 0);
  }

  public void erase_endWraps(int count) {
    if (count < 0 || mark + count > last) return;
    for (int i = 0; i < count; i++) cells[mark + i] = 0;
  }

  public void stripe(int step) {
    if (step < 1) return;
    for (long i = mark; i <= last; i += step) cells[(int) i] = 1;
  }

  public void stripe_stepWraps(int step) {
    if (step < 1) return;
    for (int i = mark; i <= last; i += step) cells[i] = 1;
  }
}
