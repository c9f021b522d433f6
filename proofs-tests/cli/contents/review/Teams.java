// SPDX-License-Identifier: Apache-2.0
/** A bounded stack of teams in an array. */
public class Teams {
  public enum Team {
    RED, BLUE;

    public final int[] goals = new int[2];
  }

  private final Team[] cells = new Team[8];
  private int size;

  boolean repOK() { return cells != null && 0 <= size && size <= cells.length; }

  public boolean push(Team t) {
    if (size == cells.length) return false;
    cells[size++] = t;
    return true;
  }

  public Team pop() {
    if (size == 0) return null;
    Team t = cells[--size];
    return t;
  }
}
