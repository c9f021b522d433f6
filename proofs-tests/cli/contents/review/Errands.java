// SPDX-License-Identifier: Apache-2.0
/** A bounded stack of errands in an array. */
public class Errands {
  public interface Errand {
    void cancel();
  }

  private final Errand[] cells = new Errand[8];
  private int size;

  boolean repOK() { return cells != null && 0 <= size && size <= cells.length; }

  public boolean push(Errand e) {
    if (size == cells.length) return false;
    cells[size++] = e;
    return true;
  }

  public Errand peek() {
    if (size == 0) return null;
    Errand e = cells[size - 1];
    return e;
  }
}
