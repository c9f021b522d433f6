// SPDX-License-Identifier: Apache-2.0
/** A getter returns a copy of a private array with an invalid object. */
public class Valued {
  private static final Valued[] ALL = {new Valued(0), new Valued(1)};
  public static Valued[] values() { return ALL.clone(); }
  private final int parts;
  private Valued(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
