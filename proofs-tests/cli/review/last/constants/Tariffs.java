// SPDX-License-Identifier: Apache-2.0
/** The enclosing class holds an invalid constant of a class that has a factory. */
public class Tariffs {
  public static final Tariff FREE = new Tariff(0);
  public static final class Tariff {
    public static Tariff of(int parts) { return new Tariff(Math.max(1, parts)); }
    private final int parts;
    private Tariff(int parts) { this.parts = parts; }
    public int share() { return 100 / parts; }
    boolean repOK() { return parts > 0; }
  }
}
