// SPDX-License-Identifier: Apache-2.0
/** A nested interface publishes an invalid private constant. */
public class Renamed {
  private static final Renamed UNSET = new Renamed(0);
  public interface Defaults {
    Renamed NONE = UNSET;
  }
  private final int parts;
  private Renamed(int parts) {
    this.parts = parts;
  }
  public int share() {
    return 100 / parts;
  }
  boolean repOK() {
    return parts > 0;
  }
}
