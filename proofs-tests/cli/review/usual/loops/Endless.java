// SPDX-License-Identifier: Apache-2.0
/** These loops miss their limits. */
public class Endless {
  public static int odds(int n) {
    int sum = n;
    for (int i = 1; i != 10; i += 2) sum += i;
    return sum;
  }
  public static int skip(int n) {
    int sum = 0, i = 0;
    while (i != 10) {
      if (i == n) continue;
      sum += i;
      i++;
    }
    return sum;
  }
  public static int doubled(int n) {
    int sum = n;
    for (int i = 0; i != 5; i++) {
      sum += i;
      i++;
    }
    return sum;
  }
  public static long backwards(int n) {
    long sum = n;
    for (long left = 10; left != 0; left++) sum += left;
    return sum;
  }
}
