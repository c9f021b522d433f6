// SPDX-License-Identifier: Apache-2.0
/** The constant depends on a property, which is clamped. */
public class Configured {
  public static final Configured DEFAULT =
      new Configured(Math.max(1, Integer.getInteger("parts", 4)));
  private final int parts;
  private Configured(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
