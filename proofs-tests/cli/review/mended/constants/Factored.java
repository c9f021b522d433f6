// SPDX-License-Identifier: Apache-2.0
/** A nested class gets an invalid constant from a private factory. */
public class Factored {
  public static final class Presets {
    public static final Factored NONE = make(0);
  }
  private static Factored make(int n) {
    return new Factored(n);
  }
  private final int parts;
  private Factored(int parts) {
    this.parts = parts;
  }
  public int share() {
    return 100 / parts;
  }
  boolean repOK() {
    return parts > 0;
  }
}
