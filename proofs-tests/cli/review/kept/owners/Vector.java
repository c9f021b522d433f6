// SPDX-License-Identifier: Apache-2.0
/** Immutable objects share an array that nothing writes and that never leaves. */
public final class Vector {
  private final int[] parts;
  private final boolean flipped;

  public Vector(int size) { this(new int[] {size > 0 ? size : 1}, false); }

  private Vector(int[] parts, boolean flipped) {
    this.parts = parts;
    this.flipped = flipped;
  }

  public Vector flip() { return new Vector(parts, !flipped); }

  public boolean repOK() { return parts != null && parts.length > 0 && parts[0] > 0; }
}
