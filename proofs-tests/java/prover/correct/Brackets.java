// SPDX-License-Identifier: Apache-2.0
import java.util.*;

public class Brackets {
  public static boolean of(String text) {
    if (text == null) return true;
    Deque<Character> open = new ArrayDeque<>();
    for (char c : text.toCharArray()) {
      if (c == '(' || c == '[') open.push(c);
      else if ((c == ')' || c == ']') && (open.isEmpty() || open.pop() != (c == ')' ? '(' : '['))) return false;
    }
    return open.isEmpty();
  }
}
