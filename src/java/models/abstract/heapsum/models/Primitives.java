// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

/**
 * The operations that a prover must give a meaning. They have no bodies, so that none can run by accident. A model
 * must be able to do all that the JDK's code does, and may do more.
 */
final class Primitives {
  private Primitives() {}

  /** Ends the proof if a run can get here. The call does not return, so no handler sees the result. */
  static native Error refuse(String reason);

  /** Excludes the runs in which the condition is false. */
  static native void assume(boolean condition);

  static native boolean anyBoolean();

  static native int anyInt(int least, int greatest);

  static native long anyLong();

  /** Returns a new string or any older one, but not null. */
  static native String anyString();

  /** Returns a new array of any length, with any strings but null. */
  static native String[] anyStrings();

  // Strings. No argument is null. These are functions of the strings' names, and a prover may leave them uninterpreted.

  static native int length(String s);

  /** Returns whether the prover knows the content. It only spares work: a model may do no less if this is true. */
  static native boolean isLiteral(String s);

  /** Returns the UTF-16 unit at an index within the string. */
  static native char unit(String s, int index);

  /** Returns a string of one unit. */
  static native String stringOf(char unit);

  /** Returns whether the part lies within the string at the offset, which may be any number. */
  static native boolean occursAt(String s, String part, int offset);

  /** Returns the least offset from {@code from} on at which the part occurs, or -1. */
  static native int firstOffset(String s, String part, int from);

  /** Returns the greatest offset up to {@code from} at which the part occurs, or -1. */
  static native int lastOffset(String s, String part, int from);

  /** Returns a new array with the units of the string. */
  static native char[] unitsOf(String s);

  // Keys.

  /** Returns whether the object's class inherits equals and hashCode from Object, and is not Comparable. */
  static native boolean hasOnlyIdentity(Object o);

  /** Returns a number for a plain key (see Keys). Two keys have the same name exactly if they are equal. */
  static native int name(Object key);

  /**
   * Returns each key of a map of Map.of, followed by its value, in any order and with any pairs of nulls. Returns null
   * for any other map, and may do so for these too. The array must not be written.
   */
  static native Object[] pairsOf(Object map);

  // Every object has rows of cells and a set of marks, with any int as an index. A new object has no marks. No model
  // reads a cell of a new object before it has written it, so a prover may choose the first content.

  static native <T> T cell(Object owner, int row, int index);

  static native void setCell(Object owner, int row, int index, Object value);

  /** Copies cells of row 0 as System.arraycopy would, also if the ranges overlap. */
  static native void copyCells(Object from, int fromIndex, Object to, int toIndex, int count);

  static native boolean isMarked(Object owner, int index);

  static native void setMark(Object owner, int index, boolean isMarked);

  static native void clearMarks(Object owner);

  /** Returns a number for any permutation of the marked indices that the owner has now. */
  static native int anyOrder(Object owner);

  /** Returns the index at a position within such a permutation. */
  static native int indexAt(int order, int position);
}
