// SPDX-License-Identifier: Apache-2.0
public class Mixed {
  String name;
  Mixed next;

  public int renamed(Mixed other, String given) {
    other.name = given + "s";
    return name.equals("as") ? 1 : name.indexOf('b') > 0 ? 2 : 0;
  }

  public static int largest(int[] heights) {
    int most = 0;
    for (int height : heights) most |= height;
    return most;
  }

  public static int rarelyFormats(int n) {
    if (n > 5 && n < 3) return java.time.LocalDate.parse("2001-02-03").toString().length();
    return n;
  }

  public Mixed find(String wanted) {
    for (Mixed at = this; at != null; at = at.next)
      if (at.name.equals(wanted)) return at;
    throw new IllegalArgumentException("no " + wanted);
  }

  Mixed[] children;

  public Mixed descend(int bits) {
    Mixed at = this;
    for (; bits > 0; bits >>= 1) at = at.children[bits & 1];
    return at;
  }
}
