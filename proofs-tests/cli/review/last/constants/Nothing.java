// SPDX-License-Identifier: Apache-2.0
/** A nested subclass has an invalid singleton. */
public class Nothing {
  public static final class None extends Nothing {
    public static final None INSTANCE = new None();
    private None() { super(0); }
  }
  private final int parts;
  private Nothing(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
