// SPDX-License-Identifier: Apache-2.0
import java.util.*;

public class Brackets {
  public static int depth(int n) {
    Stack<Integer> open = new Stack<>();
    open.push(n);
    return open.size();
  }
}
