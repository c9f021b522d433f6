// SPDX-License-Identifier: Apache-2.0
/** The constant is invalid if a property is set. */
public class Switched {
  public static final Switched DEFAULT = new Switched(System.getProperty("free") != null ? 0 : 4);
  private final int parts;
  private Switched(int parts) {
    this.parts = parts;
  }
  public int share() {
    return 100 / parts;
  }
  boolean repOK() {
    return parts > 0;
  }
}
