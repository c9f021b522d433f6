// SPDX-License-Identifier: Apache-2.0
package figures;

/** A reading is a number, which indexes nothing. */
public class Meter {
  public static final class Reading {
    private final int scale;

    private Reading(int scale) { this.scale = scale; }
  }

  private final int scale;

  public Meter(int scale) {
    if (scale < 1 || scale > 9) throw new IllegalArgumentException();
    this.scale = scale;
  }

  public Reading read() { return new Reading(scale); }

  public int convert(Reading reading) { return 1000 / (scale / reading.scale); }
}
