// SPDX-License-Identifier: Apache-2.0
/** The constant is valid whether or not a property is set. */
public class Chosen {
  public static final Chosen DEFAULT = new Chosen(System.getProperty("free") != null ? 2 : 4);
  private final int parts;
  private Chosen(int parts) {
    this.parts = parts;
  }
  public int share() {
    return 100 / parts;
  }
  boolean repOK() {
    return parts > 0;
  }
}
