// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;

/** An input heap: a row of cells for each node. Node 0 is the root, and -1 stands for null. */
public final class Input {
  public static final int KEY = 0;
  public static final int LEFT = 1;
  public static final int RIGHT = 2;
  public static final int PARENT = 3;
  /** The size, height or rank. */
  public static final int NUMBER = 4;
  public static final int RED = 5;
  private static final int WIDTH = 6;

  public final int nodes;
  /** The counter in the holder of the tree. */
  public int count;
  private final int[] cells;

  private Input(int nodes, int count, int[] cells) {
    this.nodes = nodes;
    this.count = count;
    this.cells = cells;
  }

  /** Numbers the nodes in preorder. The keys are even, rise from left to right, and lie on both sides of 0. */
  static Input of(Shape shape, Kind kind) {
    Input input = new Input(shape.size(), 0, new int[WIDTH * shape.size()]);
    input.layOut(shape, 0, -1, -2 * (shape.size() / 2));
    return input.derive(kind);
  }

  private int layOut(Shape shape, int node, int parent, int leastKey) {
    if (shape.size() == 0) return -1;
    int key = leastKey + 2 * shape.left().size();
    set(node, KEY, key);
    set(node, PARENT, parent);
    set(node, RED, shape.red() ? 1 : 0);
    set(node, LEFT, layOut(shape.left(), node + 1, node, leastKey));
    set(node, RIGHT, layOut(shape.right(), node + 1 + shape.left().size(), node, key + 2));
    return node;
  }

  /** Recomputes the numbers and the counter. The links must have no cycle; a shared node counts once for each path. */
  Input derive(Kind kind) {
    count = 0;
    derive(kind, nodes == 0 ? -1 : 0);
    return this;
  }

  private int derive(Kind kind, int node) {
    if (node < 0) return 0;
    count++;
    set(node, NUMBER, kind.number(derive(kind, get(node, LEFT)), derive(kind, get(node, RIGHT))));
    return get(node, NUMBER);
  }

  public int get(int node, int field) {
    return cells[WIDTH * node + field];
  }

  void set(int node, int field, int value) {
    cells[WIDTH * node + field] = value;
  }

  Input copy() {
    return new Input(nodes, count, cells.clone());
  }

  Input with(int node, int field, int value) {
    Input changed = copy();
    changed.set(node, field, value);
    return changed;
  }

  /** Returns the members "count" and "cells" of a JSON object. */
  String json() {
    return "\"count\": " + count + ", \"cells\": " + Arrays.toString(cells);
  }
}
