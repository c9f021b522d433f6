// SPDX-License-Identifier: Apache-2.0
// judges java/util/ArrayDeque:
import java.util.ArrayDeque;

public class Deques {
  // with: 1, 2
  public static int grown(int a, int b) {
    ArrayDeque<Integer> all = new ArrayDeque<>(1);
    all.addFirst(a);
    all.addLast(b);
    all.addFirst(3);
    all.addLast(4);
    all.pollFirst();
    return all.pollFirst() - all.pollFirst() + all.size();
  }
}
