// SPDX-License-Identifier: Apache-2.0
/** A nested class gets an invalid constant from a private builder. */
public class Built {
  private static final class Builder {
    int parts;
    Built build() { return new Built(parts); }
  }
  public static final class Presets { public static final Built DEFAULT = new Builder().build(); }
  private final int parts;
  private Built(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
