// SPDX-License-Identifier: Apache-2.0
/** A nested enum makes an invalid object in its constructor. */
public class Preset {
  public enum Level {
    OFF(0),
    LOW(1);
    public final Preset rate;
    Level(int n) {
      rate = new Preset(n);
    }
  }
  private final int parts;
  private Preset(int parts) {
    this.parts = parts;
  }
  public int share() {
    return 100 / parts;
  }
  boolean repOK() {
    return parts > 0;
  }
}
