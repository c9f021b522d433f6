// SPDX-License-Identifier: Apache-2.0
/** A nested class gets its constant from a public factory. */
public class Offered {
  public static final class Presets {
    public static final Offered ONE = one();
  }
  public static Offered one() {
    return new Offered(1);
  }
  private final int parts;
  private Offered(int parts) {
    this.parts = parts;
  }
  public int share() {
    return 100 / parts;
  }
  boolean repOK() {
    return parts > 0;
  }
}
