// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

import java.util.stream.IntStream;

/** A string as an array of 16-bit characters: its constructors and its accessors. */
class String_Value {
  private char[] value;
  // A constructor without a model assigns these, in either order.
  private byte[] bytes$;
  private byte coder$;

  static native void checkIndex(int index, int length);
  static native void checkBoundsBeginEnd(int begin, int end, int length);
  private static native Void rangeCheck(char[] units, int offset, int count);
  private static native byte[] asciiCopy(byte[] bytes);
  private native int original$codePointBefore(int index);
  private native int original$codePointCount(int begin, int end);
  private native void original$getChars(int begin, int end, char[] to, int offset);

  public String_Value(char[] units, boolean isOwned) { value = units; }
  public String_Value() { value = new char[0]; }
  public String_Value(String other) { value = Units.of(other); }
  public String_Value(char[] units) { value = Units.copy(units); }
  public String_Value(byte[] bytes) { value = Units.decoded(asciiCopy(bytes), (byte) 0); }
  public String_Value(byte[] bytes, byte coder) { value = Units.decoded(bytes, coder); }
  public String_Value(AbstractStringBuilder_Value builder, Void unused) { value = Units.copy(builder.units()); }

  public String_Value(char[] units, int offset, int count) {
    if (!both(offset >= 0, between(count, 0, units.length - offset))) rangeCheck(units, offset, count);
    value = slice(units, offset, count);
  }

  public static String valueOf(char c) { return Units.string(new char[] {c}); }

  /** Excludes an input string without an array. */
  private static native char[] present(char[] units);

  final char[] units() { return present(value); }

  final String self() { return (String) (Object) this; }

  public int length() { return present(value).length; }

  public boolean isEmpty() { return units().length == 0; }

  public char charAt(int index) {
    char[] units = present(value);
    if (!both(index >= 0, index < units.length)) failAt(index);
    return element(units, index);
  }

  /** JDK 17 has another message for Latin-1, without the length. */
  private void failAt(int index) {
    if (Units.release() == 17 && Units.areBelow(units(), 256)) StringLatin1.charAt(new byte[0], index);
    checkIndex(index, length());
  }

  public int codePointAt(int index) {
    checkIndex(index, length());
    return Units.codePoint(units(), index, index);
  }

  public int codePointBefore(int index) {
    return between(index, 1, length()) ? Units.codePoint(units(), index - 2, index - 1) : original$codePointBefore(index);
  }

  public int codePointCount(int begin, int end) {
    if (!Units.isRange(begin, end, length())) return original$codePointCount(begin, end);
    char[] part = slice(units(), begin, end - begin);
    int count = part.length;
    for (int i = 0, n = most(count); i < n; i++) count -= select(Units.hasPair(part, i), 1, 0);
    return count;
  }

  public char[] toCharArray() { return Units.copy(units()); }

  public void getChars(int begin, int end, char[] to, int offset) {
    if (Units.isRange(begin, end, length()) && between(offset, 0, to.length - (end - begin)))
      Units.copyInto(slice(units(), begin, end - begin), to, offset);
    else original$getChars(begin, end, to, offset);
  }

  public IntStream chars() { return IntStream.range(0, length()).map(i -> charAt(i)); }

  public int hashCode() {
    char[] units = units();
    int hash = 0, length = units.length;
    if (isKnown(length)) for (int i = 0; i < length; i++) hash = 31 * hash + units[i];
    else for (int i = 0, n = most(length); i < n; i++) hash = select(i < length, 31 * hash + element(units, i), hash);
    return hash;
  }

  // Bytecode without a model sees the JDK's fields.
  byte[] value() { return Units.encoded(units()); }
  byte coder() { return Units.coder(units()); }
  byte[] get$value() { return value(); }
  byte get$coder() { return coder(); }

  void set$value(byte[] bytes) {
    bytes$ = bytes;
    value = Units.decoded(bytes, coder$);
  }

  void set$coder(byte coder) {
    coder$ = coder;
    if (bytes$ != null) set$value(bytes$);
  }
}
