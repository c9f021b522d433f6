// SPDX-License-Identifier: Apache-2.0
/** These methods call themselves for ever, in a counted loop and in one that reads a volatile field. */
public class Repeated {
  private static volatile boolean isOpen = true;
  public static int counted(int n) {
    int sum = 0;
    for (int i = 0; i < 3; i++) sum += n == 1 ? counted(n) : 1;
    return sum;
  }
  public static int open(int n) {
    int sum = 0;
    while (isOpen && sum < 2) sum += n == 1 ? open(n) : 1;
    return sum;
  }
}
