// SPDX-License-Identifier: Apache-2.0
/** These loops miss their limits, or reach them only by wrapping around. */
public class Missing {
  public static long escape(int n) {
    long sum = 0;
    for (int i = 0; i != 6; i++) {
      if (i % 2 == (n & 1)) i++;
      sum += i;
    }
    return sum;
  }
  public static long inner(int n) {
    long sum = n;
    for (int i = 0; i != 3; i++)
      for (int j = 0; j != 3; i++) sum += j;
    return sum;
  }
  public static long blocks(int n) {
    long sum = n;
    int i = 0;
    while (i != 7) {
      int j = 0;
      do {
        sum += i;
        i++;
      } while (++j < 2);
    }
    return sum;
  }
  public static long narrow(int n) {
    long sum = n;
    for (byte b = 0; b != 200; b++) sum += b;
    return sum;
  }
  public static long tenths(int n) {
    long sum = n;
    for (double x = 0; x != 1; x += 0.1) sum++;
    return sum;
  }
  public static long upward(int n) {
    long hash = n;
    for (long i = 10; i != 0; i++) hash = hash * 31 + 1;
    return hash;
  }
  public static long beyond(int n) {
    long hash = n;
    for (long i = 1; i != 0; i += 1) {
      if (n == 1) break;
      hash = hash * 31 + 1;
    }
    return hash;
  }
  public static long retry(int n) {
    long sum = 0;
    for (int i = 0; i != 5; i++) {
      if (i == n) i--;
      sum++;
    }
    return sum;
  }
}
