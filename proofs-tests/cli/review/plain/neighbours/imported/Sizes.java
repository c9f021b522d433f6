// SPDX-License-Identifier: Apache-2.0
import java.util.Stack;

public class Sizes {
  public static int one(int n) {
    Stack<Integer> open = new Stack<>();
    open.push(n);
    return open.size();
  }
}
