// SPDX-License-Identifier: Apache-2.0
// BracketsWrong fails: a closing bracket may come first.
import java.util.*;

public class BracketsWrong {
  public static boolean of(String text) {
    if (text == null) return true;
    Deque<Character> open = new ArrayDeque<>();
    for (char c : text.toCharArray()) {
      if (c == '(' || c == '[') open.push(c);
      else if ((c == ')' || c == ']') && (open.pop() != (c == ')' ? '(' : '['))) return false;
    }
    return open.isEmpty();
  }
}
