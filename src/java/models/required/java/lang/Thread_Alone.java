// SPDX-License-Identifier: Apache-2.0
package java.lang;

/** The program has one thread, which may have been interrupted before the call. No clock tells how long it slept. */
class Thread_Alone {
  public static void sleep(long millis) throws InterruptedException {
    if (millis < 0) throw new IllegalArgumentException("timeout value is negative");
    if (Thread.interrupted()) throw new InterruptedException("sleep interrupted");
  }

  public static void yield() {}
}
