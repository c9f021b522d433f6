// SPDX-License-Identifier: Apache-2.0
/** These loops miss their limits. */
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
  public static long retry(int n) {
    long sum = 0;
    for (int i = 0; i != 5; i++) {
      if (i == n) i--;
      sum++;
    }
    return sum;
  }
}
