// SPDX-License-Identifier: Apache-2.0
/** A private marker is not valid, and never leaves the class. */
public final class Marker {
  private static final Marker NONE = new Marker(0);
  private final int id;
  private Marker(int id) { this.id = id; }

  public static Marker of(int id) { return new Marker(Math.max(1, id)); }

  public boolean isSet() { return this != NONE; }

  public boolean repOK() { return id > 0; }
}
