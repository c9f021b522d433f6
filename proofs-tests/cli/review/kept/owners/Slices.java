// SPDX-License-Identifier: Apache-2.0
/** A loop fills an array with new objects, which the public constructor tests. */
public final class Slices {
  private final int width;

  public Slices(int width) {
    if (width < 0) throw new IllegalArgumentException();
    this.width = width;
  }

  public static Slices[] row(int count) {
    if (count < 0 || count > 100) throw new IllegalArgumentException();
    Slices[] all = new Slices[count];
    for (int i = 0; i < count; i++) all[i] = new Slices(i);
    return all;
  }

  public boolean repOK() { return width >= 0; }
}
