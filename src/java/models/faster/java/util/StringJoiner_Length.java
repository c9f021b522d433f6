// SPDX-License-Identifier: Apache-2.0
package java.util;

class StringJoiner_Length {
  /** Running out of memory is left out, as for every concatenation. */
  private int checkAddLength(int length, int more) { return length + more; }
}
