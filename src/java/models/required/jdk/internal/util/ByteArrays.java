// SPDX-License-Identifier: Apache-2.0
package jdk.internal.util;

/** Reads and writes numbers in byte arrays, which the JDK does through the JVM. */
public final class ByteArrays {
  private ByteArrays() {}

  public static long read(byte[] bytes, int at, int size, boolean isBigEndian) {
    long n = 0;
    for (int i = 0; i < size; i++) n = n << 8 | bytes[at + (isBigEndian ? i : size - 1 - i)] & 0xff;
    return n;
  }

  public static void write(byte[] bytes, int at, int size, boolean isBigEndian, long n) {
    for (int i = 0; i < size; i++) bytes[at + (isBigEndian ? size - 1 - i : i)] = (byte) (n >> 8 * i);
  }
}
