// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Failures.checkStringIndex;
import static heapsum.models.Failures.messageOfTheJvm;
import static heapsum.models.Failures.nonNull;
import static heapsum.models.Failures.sumOfSizes;
import static heapsum.models.Failures.unmodelled;
import static heapsum.models.Primitives.anyInt;
import static heapsum.models.Primitives.anyString;
import static heapsum.models.Primitives.assume;
import static heapsum.models.Primitives.refuse;

import java.io.Serializable;
import java.util.stream.IntStream;

/** A builder is only a length. */
@Replaces("java.lang.StringBuilder")
@SuppressWarnings("serial")
public final class StringBuilderModel
    implements Appendable, CharSequence, Comparable<StringBuilderModel>, Serializable {
  private int length;

  public StringBuilderModel() {}

  public StringBuilderModel(int capacity) {
    if (capacity < 0) throw new NegativeArraySizeException(messageOfTheJvm());
  }

  public StringBuilderModel(String start) { length = Primitives.length(nonNull(start)); }

  public StringBuilderModel(CharSequence start) { length = lengthOf(nonNull(start)); }

  @Override
  public int length() {
    assume(length >= 0);
    return length;
  }

  @Override
  public char charAt(int index) {
    checkStringIndex(index >= 0 && index < length());
    return (char) anyInt(0, Character.MAX_VALUE);
  }

  @Override
  public String toString() { return StringModel.anyOfLength(length(), length()); }

  /** Lowering ends a concatenation with this call. */
  String toNewString() { return toString(); }

  public String substring(int begin) { return substring(begin, length()); }

  public String substring(int begin, int end) {
    checkStringIndex(begin >= 0 && begin <= end && end <= length());
    return StringModel.anyOfLength(end - begin, end - begin);
  }

  @Override
  public CharSequence subSequence(int begin, int end) { return substring(begin, end); }

  private StringBuilderModel grow(int more) {
    length = sumOfSizes(length(), more);
    return this;
  }

  /** The JDK reads any other sequence unit by unit, while the builder is half changed. */
  private static int lengthOf(CharSequence part) {
    if (part == null) return "null".length();
    if (part instanceof String string) return Primitives.length(string);
    if (part instanceof StringBuilderModel builder) return builder.length();
    throw refuse("a CharSequence that is neither a string nor a builder");
  }

  public StringBuilderModel append(String tail) { return grow(lengthOf(tail)); }

  public StringBuilderModel append(Object tail) { return append(StringModel.valueOf(tail)); }

  @Override
  public StringBuilderModel append(CharSequence tail) { return grow(lengthOf(tail)); }

  @Override
  public StringBuilderModel append(CharSequence tail, int begin, int end) {
    int limit = lengthOf(tail);
    if (begin < 0 || begin > end || end > limit) throw new IndexOutOfBoundsException(anyString());
    return grow(end - begin);
  }

  @Override
  public StringBuilderModel append(char tail) { return grow(1); }

  public StringBuilderModel append(char[] tail) { return grow(nonNull(tail).length); }

  public StringBuilderModel append(char[] tail, int offset, int count) {
    int end = offset + count;
    if (nonNull(tail).length < end || offset < 0 || offset > end) throw new IndexOutOfBoundsException(anyString());
    return grow(count);
  }

  public StringBuilderModel append(boolean tail) { return append(StringModel.valueOf(tail)); }

  public StringBuilderModel append(int tail) { return grow(anyInt(1, StringModel.LONGEST_INT)); }

  public StringBuilderModel append(long tail) { return grow(anyInt(1, StringModel.LONGEST_LONG)); }

  public StringBuilderModel append(float tail) { return grow(anyInt(1, StringModel.LONGEST_DOUBLE)); }

  public StringBuilderModel append(double tail) { return grow(anyInt(1, StringModel.LONGEST_DOUBLE)); }

  public StringBuilderModel insert(int index, String part) {
    checkStringIndex(index >= 0 && index <= length());
    return append(part);
  }

  public StringBuilderModel insert(int index, char part) {
    checkStringIndex(index >= 0 && index <= length());
    return append(part);
  }

  public StringBuilderModel delete(int begin, int end) {
    int last = Math.min(end, length());
    checkStringIndex(begin >= 0 && begin <= last);
    length -= last - begin;
    return this;
  }

  public StringBuilderModel deleteCharAt(int index) {
    checkStringIndex(index >= 0 && index < length());
    length--;
    return this;
  }

  public void setCharAt(int index, char unit) { checkStringIndex(index >= 0 && index < length()); }

  public void setLength(int newLength) {
    checkStringIndex(newLength >= 0);
    if (newLength > length() && newLength > StringModel.LONGEST_WIDE) throw refuse("a length that may be too large");
    length = newLength;
  }

  public StringBuilderModel reverse() { return this; }

  @Override
  public int compareTo(StringBuilderModel other) { throw unmodelled(); }

  /** Since Java 25, CharSequence has a default with other exceptions. */
  public void getChars(int begin, int end, char[] into, int offset) { throw unmodelled(); }

  @Override
  public IntStream chars() { throw unmodelled(); }

  @Override
  public IntStream codePoints() { throw unmodelled(); }
}
