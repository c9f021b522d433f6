// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Failures.sumOfSizes;
import static heapsum.models.Primitives.anyString;
import static heapsum.models.Primitives.refuse;

/** A joiner is only some lengths. */
@Replaces("java.util.StringJoiner")
public final class StringJoinerModel {
  private final int lengthOfDelimiter;
  private int length;
  private boolean hasParts;
  /** An input may have a value for the case that it is empty. */
  private boolean isConstructed$;

  public StringJoinerModel(CharSequence delimiter) { this(delimiter, "", ""); }

  public StringJoinerModel(CharSequence delimiter, CharSequence prefix, CharSequence suffix) {
    if (delimiter == null || prefix == null || suffix == null) throw new NullPointerException(anyString());
    lengthOfDelimiter = lengthOf(delimiter);
    length = sumOfSizes(lengthOf(prefix), lengthOf(suffix));
    isConstructed$ = true;
  }

  private static int lengthOf(CharSequence part) {
    if (part == null) return "null".length();
    if (part instanceof String string) return Primitives.length(string);
    throw refuse("a part of a StringJoiner that is not a string");
  }

  public StringJoinerModel add(CharSequence part) {
    length = sumOfSizes(sumOfSizes(length, hasParts ? lengthOfDelimiter : 0), lengthOf(part));
    hasParts = true;
    return this;
  }

  public int length() {
    if (!isConstructed$) throw refuse("a StringJoiner of the input");
    return length;
  }

  @Override
  public String toString() { return StringModel.anyOfLength(length(), length()); }
}
