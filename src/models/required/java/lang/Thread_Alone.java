// SPDX-License-Identifier: Apache-2.0
package java.lang;

/** The program has one thread. Nobody interrupts it, and no clock tells how long it slept. */
class Thread_Alone {
  public static void sleep(long millis) {
    if (millis < 0) throw new IllegalArgumentException("timeout value is negative");
  }

  public static void yield() {}
}
