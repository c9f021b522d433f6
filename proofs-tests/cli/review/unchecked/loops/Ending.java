// SPDX-License-Identifier: Apache-2.0
/** Each loop ends in every state that calls build. */
public class Ending {
  private static final class Node { int key; Node left, right; }
  private Node root;
  private int cursor;

  public int depth() {
    int depth = 0;
    for (Node at = root; at != null; at = at.left) depth++;
    return depth;
  }

  public void grow(int key) { Node node = new Node(); node.key = key; node.left = root; root = node; }

  public boolean has(int key) {
    for (Node at = root; at != null; ) {
      if (key < at.key) at = at.left;
      else if (key > at.key) at = at.right;
      else if (key == at.key) return true;
    }
    return false;
  }

  public static int inTest(int n) {
    int sum = 0;
    while (n-- > 0) sum++;
    return sum;
  }

  public void inCallee() { for (cursor = 0; !isAtEnd(); ) step(); }
  private boolean isAtEnd() { return cursor >= 5; }
  private void step() { cursor++; }

  public static long slow(int seed) {
    long state = seed;
    for (long i = 0; i < 40_000_000_000L; i++) state = state * 31 + (state >>> 7);
    return state;
  }
}
