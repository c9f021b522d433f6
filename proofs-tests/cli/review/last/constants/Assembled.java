// SPDX-License-Identifier: Apache-2.0
/** A builder makes the valid constant of the class. */
public class Assembled {
  public static final Assembled HALF = new Builder().build();
  public static final class Builder {
    public Assembled build() { return new Assembled(2); }
  }
  private final int parts;
  private Assembled(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
