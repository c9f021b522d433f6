// SPDX-License-Identifier: Apache-2.0
package java.util;

import static java.lang.HeapsumIntrinsics.*;

/** A deque of the input grows with a known capacity and head, so that --unwind does not cut the loop that clears the new slots. */
abstract class ArrayDeque_Growth {
  Object[] elements;
  int head, tail;

  private native void original$grow(int needed);

  private void grow(int needed) {
    int limit = most(elements.length);
    if (!isKnown(elements.length) && isKnown(limit)) {
      int capacity = HeapsumKeys.literal(elements.length, limit);
      elements = Arrays.copyOf(elements, capacity);
      head = HeapsumKeys.literal(head, capacity);
      tail = HeapsumKeys.literal(tail, capacity);
    }
    original$grow(needed);
  }
}
