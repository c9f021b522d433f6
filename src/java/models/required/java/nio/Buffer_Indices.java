// SPDX-License-Identifier: Apache-2.0
package java.nio;

/** Newer JDKs let a function create these exceptions, which the model of Preconditions does not run. */
class Buffer_Indices {
  private int limit;

  final int checkIndex(int i) { return checkIndex(i, 1); }

  final int checkIndex(int i, int size) {
    if (i < 0 || size > limit - i) throw new IndexOutOfBoundsException();
    return i;
  }
}
