// SPDX-License-Identifier: Apache-2.0
/** These loops end, although some take long. */
public class Lengthy {
  private int rounds = 50_000_000;
  private int rounds() { return 50_000_000; }
  public static long wide() {
    long sum = 0;
    for (long i = 0; i != 300_000_000L; i++) sum += i;
    return sum;
  }
  public static boolean quotient() {
    long n = 1_000_000_000_000_000_003L;
    for (long d = 2; d <= n / d; d++)
      if (n % d == 0) return false;
    return true;
  }
  public static boolean root() {
    long n = 1_000_000_000_000_000_003L;
    for (long d = 2; d * d <= n; d++)
      if (n % d == 0) return false;
    return true;
  }
  public static long cube() {
    long i = 0;
    while (i * i * i < 1_000_000_000_000_000_000L) i++;
    return i;
  }
  public static double fractions() {
    double sum = 0;
    for (double x = 0; x < 1e9; x += 1) sum += x;
    return sum;
  }
  public int getter() {
    int sum = 0;
    for (int i = 0; i < rounds(); i++) sum += i;
    return sum;
  }
  public int field() {
    int sum = 0;
    for (int i = 0; i < rounds; i++) sum += i;
    return sum;
  }
  public static int pairs() {
    int sum = 0;
    for (int i = 0; i != 200_000_000; i += 2) sum += i;
    return sum;
  }
}
