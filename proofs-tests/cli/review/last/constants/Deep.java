// SPDX-License-Identifier: Apache-2.0
/** An invalid constant lies two classes deep. */
public class Deep {
  public static final class Presets {
    public static final class Legacy { public static final Deep NONE = new Deep(0); }
  }
  private final int parts;
  private Deep(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
