// SPDX-License-Identifier: Apache-2.0
/** A nested class has a constant from a public constant and a factory. */
public class Rate {
  public static final Rate ONE = new Rate(1);
  public Rate finer() { return parts < 100 ? new Rate(parts + 1) : this; }
  public static final class Defaults {
    public static final Rate USUAL = ONE.finer();
  }
  private final int parts;
  private Rate(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
