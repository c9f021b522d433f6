// SPDX-License-Identifier: Apache-2.0
package java.util.concurrent.atomic;

/** With one thread, a LongAdder never needs its cells. */
class Striped64_Alone {
  long base;

  final boolean casBase(long old, long x) {
    base = x;
    return true;
  }

  final long getAndSetBase(long x) {
    long old = base;
    base = x;
    return old;
  }
}
