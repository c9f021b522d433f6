// SPDX-License-Identifier: Apache-2.0
/** A public nested class inherits the invalid constant of a private interface. */
public class Inheriting {
  private interface Shared {
    Inheriting NONE = new Inheriting(0);
  }
  public static final class Presets implements Shared {}
  private final int parts;
  private Inheriting(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
