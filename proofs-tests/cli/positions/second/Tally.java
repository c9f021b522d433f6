// SPDX-License-Identifier: Apache-2.0
/** Counts that are not negative, with loops over other types and with other jumps. */
public class Tally {
  private static boolean isTired;
  private final short[] counts;

  public Tally(int length) {
    counts = new short[Math.max(length, 1)];
  }

  boolean valid() {
    if (counts == null || counts.length == 0) return false;
    for (short count : counts)
      if (count < 0) return false;
    return true;
  }

  public void set(int index, short count) {
    if (index >= 0 && index < counts.length && count >= 0) counts[index] = count;
  }

  public void bump() {
    for (int i = 0; i < counts.length; i++)
      if (counts[i] < Short.MAX_VALUE) counts[i]++;
  }

  public void bump_countsInFixedCell() {
    counts[0] = 0;
    for (int i = 1; i < counts.length; i++) counts[0]++;
  }

  public void weigh() {
    float sum = 0;
    for (int i = 0; i < counts.length; i++) sum += 1;
    counts[0] = (short) (sum > 0 ? 1 : 0);
  }

  public void weigh_floatStopsCounting() {
    float sum = 0;
    for (int i = 0; i < counts.length; i++) sum += 1;
    if (counts.length - (int) sum > 0) counts[0] = -1;
  }

  public void rest() {
    isTired = false;
    for (int i = 0; i < counts.length; i++) counts[i] = (short) (isTired ? -1 : 0);
  }

  public void rest_setsStaticFlagLate() {
    isTired = false;
    for (int i = 0; i < counts.length; i++) {
      counts[i] = (short) (isTired ? -1 : 0);
      if (i == 50) isTired = true;
    }
  }

  public void grade() {
    for (int i = 0; i < counts.length; i++)
      switch (i) {
        case 50 -> counts[i] = 2;
        case 51 -> counts[i] = 1;
        default -> counts[i] = 0;
      }
  }

  public void grade_skipsPastEnd() {
    for (int i = 0; i < counts.length; i++)
      switch (i) {
        case 50 -> counts[++i] = 2;
        case 51 -> counts[i] = 1;
        default -> counts[i] = 0;
      }
  }

  public void sweep() {
    int i = counts.length;
    do counts[--i] = 1;
    while (i > 0);
  }

  public void sweep_writesInHandler() {
    int i = 0;
    try {
      while (true) counts[i++] = 1;
    } catch (ArrayIndexOutOfBoundsException e) {
      counts[0] = (short) i;
    }
  }

  public void swap() {
    int a = 0, b = 1;
    for (int i = 0; i < counts.length; i++) {
      counts[i] = (short) a;
      int old = a;
      a = b;
      b = old;
    }
  }

  public void swap_delaysBadValue() {
    int a = 0, b = 0, c = 0;
    for (int i = 0; i < counts.length; i++) {
      counts[i] = (short) a;
      a = b;
      b = c;
      c = 50 - i;
    }
  }

  public void clear() {
    for (int i = 0; i < counts.length; i++)
      for (int k = 0; k < 2; k++) counts[i] = (short) k;
  }

  public void clear_secondPassSeesFirst() {
    for (int pass = 0; pass < 2; pass++)
      for (int i = 50; i < counts.length; i++)
        if (pass == 1 || counts[i] > 0) counts[i]--;
  }
}
