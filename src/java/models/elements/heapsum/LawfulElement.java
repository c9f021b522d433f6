// SPDX-License-Identifier: Apache-2.0
package heapsum;

/** An opaque element. Its order, its equality and its hash are consistent, but the order need not agree with equals. */
final class LawfulElement implements Comparable<Object> {
  int rank;
  long value;
  int traits;
  int asLeft;
  int asRight;

  /** A negative number of any size, which is -1 for 0. */
  static int below(int size) {
    return ~(size >>> 1);
  }

  /** A positive number of any size, which is 1 for 0. */
  static int above(int size) {
    return (size >>> 1) | (((size >>> 1) - 1) >>> 31);
  }

  /** Its model ends a path as unsupported if the object has another class of the program. */
  static Object admitted(Object o) {
    return o;
  }

  @Override
  public int compareTo(Object other) {
    LawfulElement that = (LawfulElement) admitted(other);
    if (rank < that.rank) return below(asLeft ^ that.asRight);
    return rank > that.rank ? above(asLeft ^ that.asRight) : 0;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof LawfulElement && value == ((LawfulElement) other).value;
  }

  @Override
  public int hashCode() {
    return (int) value;
  }
}
