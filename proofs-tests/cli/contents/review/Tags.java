// SPDX-License-Identifier: Apache-2.0
/** A bounded stack of tags in an array. */
public class Tags {
  public static final class Tag {
    public int id;
  }

  private final Tag[] cells = new Tag[8];
  private int size;

  boolean repOK() { return cells != null && 0 <= size && size <= cells.length; }

  public boolean push(Tag tag) {
    if (size == cells.length) return false;
    cells[size++] = tag;
    return true;
  }

  public Tag peek() { return size == 0 ? null : cells[size - 1]; }

  public Tag pop() { return size == 0 ? null : cells[--size]; }
}
