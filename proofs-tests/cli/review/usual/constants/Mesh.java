// SPDX-License-Identifier: Apache-2.0
/** A nested enum makes its objects by the public factory. */
public class Mesh {
  public static Mesh of(int parts) { return new Mesh(Math.max(1, parts)); }
  public enum Preset {
    SMALL,
    LARGE;
    private final Mesh mesh = of(ordinal() * 4);
    public Mesh mesh() { return mesh; }
  }
  private final int parts;
  private Mesh(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
