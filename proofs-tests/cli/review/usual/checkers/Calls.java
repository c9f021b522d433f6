// SPDX-License-Identifier: Apache-2.0
import java.util.LinkedList;

/** The checker pops the stack instead of peeking, and so hides a bad step. */
public class Calls {
  private final LinkedList<Integer> depths = new LinkedList<>();
  public void enter() { if (depths.isEmpty()) depths.push(1); }
  public void leave() { if (!depths.isEmpty()) depths.push(depths.pop() - 1); }
  boolean repOK() { return depths.size() <= 1 && (depths.isEmpty() || depths.pop() > 0); }
}
