// SPDX-License-Identifier: Apache-2.0
/** A bounded stack of parcels in an array. */
public class Parcels {
  public static final class Label {
    public int code;
  }

  public static final class Parcel {
    public int weight;
    public final int[] sides = new int[3];
    public final Label label = new Label();
  }

  private final Parcel[] cells = new Parcel[8];
  private int size;

  boolean repOK() { return cells != null && 0 <= size && size <= cells.length; }

  public boolean push(Parcel p) {
    if (size == cells.length) return false;
    cells[size++] = p;
    return true;
  }

  public Parcel pop() {
    if (size == 0) return null;
    Parcel p = cells[--size];
    return p;
  }
}
