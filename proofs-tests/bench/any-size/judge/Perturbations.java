// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** Neighbours of a tree that differ at one node: wrong keys, numbers, colours, parents and counters, and shared nodes. */
final class Perturbations {
  /** A checker that runs around a cycle is costly, so only the smallest trees get one. */
  private static final int CYCLES_UP_TO = 3;

  private final Input tree;
  private final Kind kind;
  private final List<Input> found = new ArrayList<>();

  Perturbations(Input tree, Kind kind) {
    this.tree = tree;
    this.kind = kind;
  }

  /** Returns the changes of the counter, and those of one node, whose links are sent to each of the targets. */
  List<Input> at(int node, int[] targets) {
    int key = tree.get(node, Input.KEY);
    vary(node, Input.KEY, key - 4, key - 3, key - 2, key + 2, key + 3, key + 4, Integer.MIN_VALUE, Integer.MAX_VALUE);
    if (kind.hasNumber()) vary(node, Input.NUMBER, near(tree.get(node, Input.NUMBER)));
    if (kind.has("red")) recolour(node);
    if (kind.has("parent")) vary(node, Input.PARENT, targets);
    for (int count : kind.has("count") ? near(tree.count) : new int[0]) {
      Input changed = tree.copy();
      changed.count = count;
      found.add(changed);
    }
    for (int target : targets) {
      relink(node, Input.LEFT, target);
      relink(node, Input.RIGHT, target);
    }
    return found;
  }

  private static int[] near(int number) {
    return new int[] {number - 1, number + 1, number + 2, 0, -1, Integer.MIN_VALUE, Integer.MAX_VALUE};
  }

  private void vary(int node, int field, int... values) {
    for (int value : values) {
      if (value != tree.get(node, field)) found.add(tree.with(node, field, value));
    }
  }

  /** A flip of a node together with its children can keep the black heights, which a single change cannot. */
  private void recolour(int node) {
    Input single = tree.with(node, Input.RED, 1 - tree.get(node, Input.RED));
    Input flipped = single.copy();
    for (int child : new int[] {tree.get(node, Input.LEFT), tree.get(node, Input.RIGHT)}) {
      if (child >= 0) flipped.set(child, Input.RED, 1 - tree.get(child, Input.RED));
    }
    found.addAll(List.of(single, flipped));
  }

  private void relink(int node, int link, int target) {
    if (target == tree.get(node, link)) return;
    boolean isCycle = isAbove(target, node);
    if (!isCycle || tree.nodes <= CYCLES_UP_TO) found.add(tree.with(node, link, target));
    if (!isCycle && (kind.hasNumber() || kind.has("count"))) found.add(tree.with(node, link, target).derive(kind));
  }

  private boolean isAbove(int ancestor, int node) {
    for (int at = node; at >= 0; at = tree.get(at, Input.PARENT)) {
      if (at == ancestor) return true;
    }
    return false;
  }
}
