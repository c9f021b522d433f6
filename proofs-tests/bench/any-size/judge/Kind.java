// SPDX-License-Identifier: Apache-2.0
import java.util.Set;

/** The kind of a tree, which follows from the names of its fields. A tree with ranks is a heap, any other a search tree. */
record Kind(Set<String> fields) {
  boolean has(String field) {
    return fields.contains(field);
  }

  boolean isHeap() {
    return has("rank");
  }

  boolean hasNumber() {
    return has("size") || has("height") || has("rank");
  }

  /** Returns the size, height or rank of a node, from those of its children. */
  int number(int left, int right) {
    if (has("size")) return left + right + 1;
    if (has("height")) return Math.max(left, right) + 1;
    return has("rank") ? right + 1 : 0;
  }
}
