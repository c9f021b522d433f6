// SPDX-License-Identifier: Apache-2.0
/** Each constant of the enum is valid. */
public enum Planet {
  EARTH(10, "earth"),
  MARS(4, "mars");
  private final int gravity;
  private final String label;
  Planet(int gravity, String label) {
    this.gravity = gravity;
    this.label = label;
  }

  public int mass(int weight) { return weight / gravity; }

  public boolean repOK() { return gravity > 0 && label != null; }
}
