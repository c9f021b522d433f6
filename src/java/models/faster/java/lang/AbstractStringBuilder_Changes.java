// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

/** The methods that change a builder. For a wrong range the JDK's code throws the exception. */
abstract class AbstractStringBuilder_Changes extends AbstractStringBuilder_Value {
  private native AbstractStringBuilder original$append(CharSequence s, int start, int end);
  private native AbstractStringBuilder original$append(char[] a, int offset, int length);
  private native AbstractStringBuilder original$append(float x);
  private native AbstractStringBuilder original$append(double x);
  private native AbstractStringBuilder original$delete(int start, int end);
  private native AbstractStringBuilder original$replace(int start, int end, String s);
  private native AbstractStringBuilder original$insert(int index, char[] a, int offset, int length);
  private native AbstractStringBuilder original$insert(int index, CharSequence s, int start, int end);
  private native AbstractStringBuilder original$repeat(CharSequence s, int count);

  private AbstractStringBuilder add(char[] tail) { return putTail(units().length, tail); }

  private AbstractStringBuilder put(int start, int end, char[] middle) {
    char[] units = units();
    return putTail(start, joined(middle, slice(units, end, units.length - end)));
  }

  private int checked(int offset) {
    if (!between(offset, 0, units().length)) String.checkOffset(offset, units().length);
    return offset;
  }

  private static char[] shown(String s) {
    boolean isString = isA(s, (String) null);
    return Units.of(isKnown(isString) && isString ? s : select(isString, s, "null"));
  }

  private AbstractStringBuilder appendNull() { return add(Units.of("null")); }
  AbstractStringBuilder append(AbstractStringBuilder_Value other) { return other == null ? appendNull() : add(other.units()); }
  public AbstractStringBuilder append(String s) { return add(shown(s)); }
  public AbstractStringBuilder append(char c) { return putTail(units().length, new char[] {c}); }
  public AbstractStringBuilder append(char[] a) { return add(Units.copy(a)); }
  public AbstractStringBuilder append(boolean b) { return add(slice(Units.of("truefalse"), select(b, 0, 4), select(b, 4, 5))); }
  public AbstractStringBuilder append(int n) { return add(Numerals.decimal(n)); }
  public AbstractStringBuilder append(long n) { return add(Numerals.decimal(n)); }

  // From JDK 24 on, the original writes into the builder's bytes.
  public AbstractStringBuilder append(float x) { return Units.release() < 24 ? original$append(x) : append(scratch().original$append(x).toString()); }
  public AbstractStringBuilder append(double x) { return Units.release() < 24 ? original$append(x) : append(scratch().original$append(x).toString()); }

  private static AbstractStringBuilder_Changes scratch() {
    AbstractStringBuilder_Changes builder = (AbstractStringBuilder_Changes) (Object) new StringBuilder();
    builder.isScratch$ = true;
    return builder;
  }

  public AbstractStringBuilder append(CharSequence s, int start, int end) {
    if (s == null) s = "null";
    return Units.isRange(start, end, s.length()) ? add(Units.of(s, start, end)) : original$append(s, start, end);
  }

  public AbstractStringBuilder append(char[] a, int offset, int length) {
    return Units.isRange(offset, offset + length, a.length) ? add(slice(a, offset, length)) : original$append(a, offset, length);
  }

  public AbstractStringBuilder insert(int index, String s) { return put(checked(index), index, shown(s)); }
  public AbstractStringBuilder insert(int index, char[] a) { return put(checked(index), index, Units.copy(a)); }
  public AbstractStringBuilder insert(int index, char c) { return put(checked(index), index, new char[] {c}); }

  public AbstractStringBuilder insert(int index, char[] a, int offset, int length) {
    checked(index);
    return Units.isRange(offset, offset + length, a.length) ? put(index, index, slice(a, offset, length)) : original$insert(index, a, offset, length);
  }

  public AbstractStringBuilder insert(int index, CharSequence s, int start, int end) {
    if (s == null) s = "null";
    checked(index);
    // The JDK would read the builder while it is half changed.
    if (same(s, this) || !Units.isRange(start, end, s.length())) return original$insert(index, s, start, end);
    return put(index, index, Units.of(s, start, end));
  }

  public AbstractStringBuilder delete(int start, int end) {
    end = Units.min(end, units().length);
    return between(start, 0, end) ? put(start, end, new char[0]) : original$delete(start, end);
  }

  public AbstractStringBuilder deleteCharAt(int index) {
    String.checkIndex(index, units().length);
    return put(index, index + 1, new char[0]);
  }

  public AbstractStringBuilder replace(int start, int end, String s) {
    end = Units.min(end, units().length);
    return between(start, 0, end) ? put(start, end, Units.of(s)) : original$replace(start, end, s);
  }

  public void setCharAt(int index, char c) {
    String.checkIndex(index, units().length);
    units()[index] = c;
  }

  public void setLength(int length) {
    if (length < 0) throw new StringIndexOutOfBoundsException(length);
    if (length <= units().length) putTail(length, new char[0]);
    else add(slice(new char[most(length)], 0, length - units().length));
  }

  /** Surrogate pairs keep their order. */
  public AbstractStringBuilder reverse() {
    char[] units = units(), all = new char[most(units.length)];
    for (int i = 0; i < all.length; i++) {
      char c = element(units, i);
      if (!isKnown(c) || between(c, 0xd800, 0xdfff))
        c = select(Units.hasPair(units, i), element(units, i + 1), select(Units.hasPair(units, i - 1), element(units, i - 1), c));
      all[all.length - 1 - i] = c;
    }
    return putTail(0, slice(all, all.length - units.length, units.length));
  }

  // JDK 21 and later.
  private AbstractStringBuilder repeat(char c, int count) { return add(Units.repeated(new char[] {c}, count)); }

  AbstractStringBuilder repeat(CharSequence s, int count) {
    if (count <= 1) return original$repeat(s, count);
    return add(Units.repeated(s == null ? Units.of("null") : Units.of(s, 0, s.length()), count));
  }
}
