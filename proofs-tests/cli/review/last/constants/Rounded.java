// SPDX-License-Identifier: Apache-2.0
/** A nested enum has nothing to do with the objects of the class. */
public class Rounded {
  public enum Mode { UP, DOWN }
  private final int parts;
  public Rounded(int parts) { this.parts = Math.max(1, parts); }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
