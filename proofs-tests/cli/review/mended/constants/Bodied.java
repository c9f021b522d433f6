// SPDX-License-Identifier: Apache-2.0
/** A constant with a body is invalid. */
public enum Bodied {
  ONE(1),
  NONE(0) {
    @Override
    public String toString() {
      return "none";
    }
  };
  private final int parts;
  Bodied(int parts) { this.parts = parts; }

  public int share() { return 100 / parts; }

  public boolean repOK() { return parts > 0; }
}
