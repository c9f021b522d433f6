// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Primitives.anyBoolean;
import static heapsum.models.Primitives.anyString;
import static heapsum.models.Primitives.assume;
import static heapsum.models.Primitives.refuse;

/** The exceptions and refusals that several models share. A handler can read a message, so each includes the JDK's. */
final class Failures {
  private Failures() {}

  /** The JDK's class overrides the method, so the inherited one must not run in its place. */
  static Error unmodelled() { return refuse("a method without a model"); }

  /** The JVM may leave out the message of an exception that it throws itself. */
  static String messageOfTheJvm() { return anyBoolean() ? anyString() : null; }

  static <T> T nonNull(T argument) {
    if (argument == null) throw new NullPointerException(messageOfTheJvm());
    return argument;
  }

  /** Requires an index from 0 to {@code last}. */
  static void checkListIndex(int index, int last) {
    if (index < 0 || index > last) throw new IndexOutOfBoundsException(anyString());
  }

  static void checkStringIndex(boolean isWithin) {
    if (!isWithin) throw new StringIndexOutOfBoundsException(anyString());
  }

  /** Any string may be malformed, or too large a number. */
  static void checkNumeral(String digits) {
    if (digits == null || Primitives.length(digits) == 0 || anyBoolean()) throw new NumberFormatException(anyString());
  }

  /** The JDK's code would go on with a part of the state that it read before the callback. */
  static void refuseIfChanged(int before, int now) {
    if (before != now) throw refuse("a callback that changes the collection that calls it");
  }

  /**
   * Adds two sizes of data that is in memory. That memory runs out before the sum overflows is a trusted fact. It does
   * not cover a size that is an argument or a product.
   */
  static int sumOfSizes(int a, int b) {
    assume(a <= Integer.MAX_VALUE - b);
    return a + b;
  }
}
