// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

/** A builder as an array that is as long as its content. For a wrong range the JDK's code throws the exception. */
abstract class AbstractStringBuilder_Value {
  private char[] value;
  private int capacity;  // that of an input may be below its length, which then counts
  boolean isScratch$;
  private int count$;

  private native void writeWithoutModel();
  private native String original$substring(int start, int end);
  private native void original$getChars(int start, int end, char[] to, int offset);

  public AbstractStringBuilder_Value() { this(0); }

  public AbstractStringBuilder_Value(int capacity) {
    if (capacity < 0) throw new NegativeArraySizeException(Integer.toString(capacity));
    this.capacity = capacity;
    // The array gets spare room at once, so that paths which append and paths which do not can be merged.
    value = withTail(withTail(new char[0], 0, new char[1]), 0, new char[0]);
  }

  public AbstractStringBuilder_Value(String s) {
    value = Units.copy(Units.of(s));
    capacity = value.length + 16;
  }

  public AbstractStringBuilder_Value(CharSequence s) {
    int length = s.length();
    if (length < 0) throw new NegativeArraySizeException("Negative length: ".concat(Integer.toString(length)));
    value = Units.of(s, 0, length);
    capacity = length + 16;
  }

  final native char[] units();

  /** Replaces all from the index on. */
  final AbstractStringBuilder putTail(int index, char[] tail) {
    value = withTail(value, index, tail);
    boolean fits = most(value.length) <= capacity;
    if (!both(isKnown(fits), fits)) reserve(value.length);
    return (AbstractStringBuilder) (Object) this;
  }

  private void reserve(int length) { capacity = select(capacity < length, Units.max(length, 2 * capacity + 2), capacity); }

  public int length() { return units().length; }

  public int capacity() { return Units.max(capacity, units().length); }

  public void ensureCapacity(int length) { reserve(length); }

  public void trimToSize() { capacity = units().length; }

  public char charAt(int index) {
    char[] units = units();
    if (!both(index >= 0, index < units.length)) String.checkIndex(index, units.length);
    return element(units, index);
  }

  public int codePointAt(int index) {
    String.checkIndex(index, units().length);
    return Units.codePoint(units(), index, index);
  }

  public String substring(int start, int end) {
    char[] units = units();
    return Units.isRange(start, end, units.length) ? Units.stringOrEmpty(slice(units, start, end - start)) : original$substring(start, end);
  }

  public void getChars(int start, int end, char[] to, int offset) {
    if (Units.isRange(start, end, units().length) && between(offset, 0, to.length - (end - start)))
      Units.copyInto(slice(units(), start, end - start), to, offset);
    else original$getChars(start, end, to, offset);
  }

  public int indexOf(String part, int from) { return firstOccurrence(units(), Units.min(from, units().length), Units.of(part)); }

  public int lastIndexOf(String part, int from) { return lastOccurrence(units(), from, Units.of(part)); }

  int compareTo(AbstractStringBuilder_Value other) { return Units.compare(units(), other.units()); }

  final String content() {
    char[] copy = slice(units(), 0, value.length);
    if (both(isKnown(copy.length), copy.length > 0) || between(Units.release(), 19, 21)) return Units.string(copy);
    return Units.stringOrEmpty(copy);
  }

  // Bytecode without a model may read the JDK's fields. It may write only digits to a scratch builder, the count first.
  final byte[] get$value() { return Units.encoded(units()); }
  final byte get$coder() { return Units.coder(units()); }
  final int get$count() { return units().length; }
  final void set$coder(byte coder) { writeWithoutModel(); }

  final void set$count(int count) {
    if (!isScratch$) writeWithoutModel();
    count$ = count;
  }

  final void set$value(byte[] bytes) {
    if (!isScratch$) writeWithoutModel();
    value = slice(Units.decoded(bytes, (byte) 0), 0, count$);
  }
}
