// SPDX-License-Identifier: Apache-2.0
/** These loops do not end on some small inputs. */
public class Stuck {
  private int limit = 3;
  public static int skip(int n) {
    int sum = 0;
    for (int i = 0; i != 10;) {
      if (i == n) continue;
      sum += i;
      i++;
    }
    return sum;
  }
  public static int square(int n) {
    int d = 2;
    while (d * d <= n) {
      if (n % d == 0) continue;
      d++;
    }
    return d;
  }
  public static long inverse(int n) {
    long k = 1;
    while (1.0 / k < n) k++;
    return k;
  }
  public static int odd() {
    int sum = 0;
    for (int i = 0; i != 7; i += 2) sum++;
    return sum;
  }
  public static int other(int n) {
    StringBuilder line = new StringBuilder(), log = new StringBuilder();
    while (line.length() < n) log.setLength(0);
    return line.length();
  }
  public int chase() {
    int sum = 0;
    for (int i = 0; i != limit; i++) limit++;
    return sum;
  }
  public static int mixed() {
    int sum = 0;
    for (int i = 0; 1.0 * i < 1e10; i++) sum++;
    return sum;
  }
  public static int passed(int n) {
    int sum = 0;
    for (int i = 0; i < 5; i++) {
      if (i == n) i--;
      sum++;
    }
    return sum;
  }
  public static int twice(int n) {
    int sum = 0;
    for (int i = 0; i != 7; i++) sum += i++ % (n | 1);
    return sum;
  }
  public static int down(int n) {
    int sum = 0;
    for (int i = 7; i != 0; i--) {
      i--;
      sum += i % (n | 1);
    }
    return sum;
  }
}
