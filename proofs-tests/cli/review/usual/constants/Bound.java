// SPDX-License-Identifier: Apache-2.0
/** A getter returns an invalid constant in a record. */
public class Bound {
  public record Range(Bound low, Bound high) {}
  private static final Bound LOW = new Bound(0), HIGH = new Bound(9);
  public static Range range() { return new Range(LOW, HIGH); }
  private final int parts;
  private Bound(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
