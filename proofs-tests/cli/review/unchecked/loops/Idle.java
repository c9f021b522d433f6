// SPDX-License-Identifier: Apache-2.0
import java.util.*;

/** Each loop forgets to advance, and only for values that no seeded call has. */
public class Idle {
  private int skipped;

  public static int skips(int[] codes, int salt) {
    int i = 0, sum = 0;
    while (codes != null && i < codes.length) {
      int code = codes[i] ^ salt;
      if (code * 7 == 1000000007) continue;
      sum += code;
      i++;
    }
    return sum;
  }

  public void counts(long a, long b) {
    while (a + b == 1000000007L) skipped++;
  }

  public static int collects(int from, int salt) {
    List<Integer> all = new ArrayList<>();
    for (int left = 3; left > 0; ) {
      if (from * 3 + salt == 1000000007) all.add(left);
      else left--;
    }
    return all.size();
  }

  public static int inCallee(int a, int b) { return a == 0 ? 0 : spin(a * 5 + b); }

  private static int spin(int n) {
    int turns = 0;
    do turns++; while (n == 1000000007);
    return turns;
  }
}
