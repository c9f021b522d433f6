// SPDX-License-Identifier: Apache-2.0
/** The enclosing class holds an invalid constant of the checked one. */
public class Rates {
  public static final Rate NONE = new Rate(0);
  public static final class Rate {
    private final int parts;
    private Rate(int parts) { this.parts = parts; }
    public int share() { return 100 / parts; }
    boolean repOK() { return parts > 0; }
  }
}
