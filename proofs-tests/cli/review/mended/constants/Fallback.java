// SPDX-License-Identifier: Apache-2.0
/** A valid constant has an invalid one in a public field. */
public class Fallback {
  public static final Fallback ONE = new Fallback(1, new Fallback(0, null));
  public final Fallback lower;
  private final int parts;
  private Fallback(int parts, Fallback lower) {
    this.parts = parts;
    this.lower = lower;
  }
  public int share() {
    return 100 / parts;
  }
  boolean repOK() {
    return parts > 0;
  }
}
