// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;

/** An array without a query for emptiness, whose refusals also look at cells and lengths. */
public class Hopper {
  private final int[] cells;
  private long[] poured = new long[1];
  private int size;
  private boolean primed;

  public Hopper(int room) {
    cells = new int[Math.max(room, 1)];
  }

  boolean valid() {
    if (cells == null || cells.length == 0 || size < 0 || size > cells.length) return false;
    for (int i = 0; i < size; i++)
      if (cells[i] < 0) return false;
    return poured != null && poured.length == 1;
  }

  public void add(int grain) {
    if (grain < 0 || size == cells.length) return;
    cells[size++] = grain;
    poured[0]++;
    primed = true;
  }

  public void reset() {
    poured = new long[1];
    size = 0;
    primed = false;
  }

  private static <T extends Throwable> void raise(T failure) throws T {
    throw failure;
  }

  public int bottom() {
    if (!primed) throw new IllegalStateException();
    return cells[0];
  }

  public int bottom_testsCellBesideFlag() {
    if (!primed || cells[0] > 50) throw new IllegalStateException();
    return cells[0];
  }

  public int room() {
    if (!primed) throw new IllegalStateException();
    return cells.length - size;
  }

  public int room_testsLengthBesideFlag() {
    if (!primed || cells.length > 50) throw new IllegalStateException();
    return cells.length - size;
  }

  public int peek() {
    if (size == 0) throw new NoSuchElementException();
    return cells[size - 1];
  }

  public int peek_throwsErrorWhenWide() throws Throwable {
    if (size == 0) throw cells.length > 50 ? new AssertionError() : new NoSuchElementException();
    return cells[size - 1];
  }

  public int take() {
    if (size == 0) raise(new NoSuchElementException());
    return cells[--size];
  }

  public int take_raisesErrorWhenWide() {
    if (size == 0 && cells.length > 50) raise(new AssertionError());
    if (size == 0) raise(new NoSuchElementException());
    return cells[--size];
  }

  public long total() {
    if (poured[0] == 0) throw new NoSuchElementException();
    return poured[0];
  }

  public long total_takesRoundCellForNew() {
    if (poured[0] % 64 == 0) throw new NoSuchElementException();
    return poured[0];
  }
}
