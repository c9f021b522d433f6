// SPDX-License-Identifier: Apache-2.0
/** A loop that reads the clock retries by calling itself with the same argument. */
public class Retry {
  public static int attempt(int left) {
    long deadline = System.nanoTime() + 1_000_000_000L;
    while (System.nanoTime() < deadline) {
      if (left != 1) return 0;
      if (attempt(left--) == 0) break;
    }
    return 1;
  }
}
