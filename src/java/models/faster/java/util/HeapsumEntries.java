// SPDX-License-Identifier: Apache-2.0
package java.util;

import static java.lang.HeapsumIntrinsics.*;

import java.util.HashMap.Node;

/** The nodes of a HashMap, each under the guard that it is present. Nodes of one bin are listed in the JVM's order. */
final class HeapsumEntries<K, V> {
  private static final class Guarded<K, V> {
    Node<K, V> node;
    boolean isPresent, isOfInput;
    int bin, position;
    Guarded<K, V> later;
  }

  private static final int FEW_STRINGS = 4;

  private Guarded<K, V> first, last;
  /** The length of the list. Loops count up to it, because --unwind does not bound a loop over known numbers. */
  int count;
  private boolean hasInput;
  /** The length of the JVM's table, or 0 before it has one. */
  int bins;
  /** A table that the JDK's iterators walk in the JVM's order, or null if it must be computed. */
  Node<K, V>[] ordered;
  /** True if that table has an order that the input chose instead. */
  boolean isShuffled;

  HeapsumEntries(int bins) { this.bins = bins; }

  /** Lists the nodes of a table that has this.bins bins. */
  void addAll(Node<K, V>[] table, int size, boolean isOfInput) {
    Node<K, V> node = null;
    int bin = 0;
    for (int i = 0; i < size; i++) {
      for (; bin < bins && node == null; bin++) node = table[bin];
      add(node, true, false);
      last.isOfInput = isOfInput;
      node = node.next;
    }
    hasInput = isOfInput;
    ordered = table;
  }

  void add(Node<K, V> node, boolean isPresent, boolean isFirstInBin) {
    Guarded<K, V> e = new Guarded<>();
    e.node = node;
    e.isPresent = isPresent;
    if (count++ == 0) {
      first = last = e;
    } else if (isFirstInBin) {
      e.later = first;
      first = e;
    } else {
      last.later = e;
      last = e;
    }
    ordered = null;
  }

  /** Returns the key's node or null. For a value that is a guarded set. For another key, equals runs where a JVM runs it. */
  Node<K, V> find(int hash, Object key) {
    if (count == 0) return null;
    if (HeapsumKeys.isValue(key)) return findValue(key);
    Guarded<K, V> e = first;
    for (int i = 0; i < count; i++, e = e.later)
      if (both(e.isPresent, e.node.hash == hash) && (e.node.key == key || key.equals(e.node.key))) return e.node;
    return null;
  }

  private Node<K, V> findValue(Object key) {
    Node<K, V> found = null;
    Guarded<K, V> e = first;
    for (int i = 0; i < count; i++, e = e.later) {
      boolean matches = both(e.isPresent, HeapsumKeys.areEqual(key, e.node.key));
      if (e.isOfInput) assume(either(!matches, same(found, null)));
      found = select(matches, e.node, found);
    }
    return found;
  }

  boolean containsValue(Object value) {
    boolean isFound = false;
    Guarded<K, V> e = first;
    for (int i = 0; i < count; i++, e = e.later)
      if (HeapsumKeys.isValue(value)) isFound = either(isFound, both(e.isPresent, HeapsumKeys.areEqual(value, e.node.value)));
      else if (e.isPresent && Objects.equals(value, e.node.value)) return true;
    return isFound;
  }

  /** Removes the node unless it is null. The others keep their places, so an iterator can go on. */
  void remove(Node<K, V> gone, Node<K, V>[] table) {
    Node<K, V> successor = null;
    Guarded<K, V> e = first;
    for (int i = 0; i < count; i++, e = e.later) {
      boolean isGone = same(e.node, gone);
      successor = select(isGone, e.node.next, successor);
      e.isPresent = both(e.isPresent, !isGone);
    }
    e = first;
    for (int i = 0; i < count; i++, e = e.later) e.node.next = select(same(e.node.next, gone), successor, e.node.next);
    replace(table, gone, successor);
    if (ordered != null && ordered != table) replace(ordered, gone, successor);
  }

  private void replace(Node<K, V>[] table, Node<K, V> old, Node<K, V> by) {
    for (int i = 0; i < table.length; i++) table[i] = select(same(table[i], old), by, table[i]);
  }

  /** Returns a table with a bin for each node. Reports and comparisons of heaps read the content from it. */
  Node<K, V>[] spread() {
    if (!isKnown(count)) count = HeapsumKeys.literal(count, Integer.MAX_VALUE);  // states were merged
    Node<K, V>[] table = newTable(count);
    Guarded<K, V> e = first;
    for (int i = 0; i < count; i++, e = e.later) {
      e.node.next = null;
      table[i] = select(e.isPresent, e.node, null);
    }
    return table;
  }

  /** Computes this.ordered after spread(). Only its guards bring the hash codes of values to the solver. */
  void sort(int size) {
    isShuffled = false;
    Guarded<K, V> e = first;
    for (int i = 0; i < count; i++, e = e.later) {
      boolean lacksHash = e.isOfInput && HeapsumKeys.isValue(e.node.key);
      e.bin = (lacksHash ? HashMap.hash(e.node.key) : e.node.hash) & bins - 1;
    }
    ordered = newTable(size);
    if (count <= FEW_STRINGS && last.node.key instanceof String) {
      sortByForks();
      return;
    }
    e = first;
    for (int i = 0; i < count; i++, e = e.later) place(e, i);
    for (int i = 0; i < size; i++) ordered[i] = nodeAt(i);
  }

  /** Computes this.ordered after spread(), in any order. */
  void shuffle(int size) {
    boolean hasKnownKeys = true;
    Guarded<K, V> e = first;
    for (int i = 0, position = 0; i < count; i++, e = e.later) {
      e.position = position;
      position += select(e.isPresent, 1, 0);
      hasKnownKeys &= isKnown(e.node.hash);
    }
    ordered = newTable(size);
    for (int i = 0; i < size; i++) ordered[i] = nodeAt(i);
    HeapsumOrder.shuffle(ordered, hasKnownKeys);
    isShuffled = true;
  }

  /** A query on the hash codes of strings is hard, and each read through a guarded order would be one. */
  private void sortByForks() {
    Guarded<K, V> e = first;
    for (int i = 0; i < count; i++, e = e.later) {
      e.position = 0;
      if (e.isPresent) e.isPresent = true;
      else e.isPresent = false;
    }
    e = first;
    for (int i = 0; i < count; i++, e = e.later) {
      if (!e.isPresent) continue;
      Guarded<K, V> other = e.later;
      for (int j = i + 1; j < count; j++, other = other.later) if (other.isPresent) (other.bin < e.bin ? e : other).position++;
      ordered[e.position] = e.node;
    }
  }

  private void place(Guarded<K, V> e, int index) {
    int inBin = 0;
    e.position = 0;
    Guarded<K, V> other = first;
    for (int i = 0; i < count; i++, other = other.later) {
      e.position += select(both(other.isPresent, i < index ? other.bin <= e.bin : other.bin < e.bin), 1, 0);
      inBin += select(other.bin == e.bin, 1, 0);
    }
    // A JVM turns such a bin into a tree, or enlarges the table.
    if (count >= HashMap.TREEIFY_THRESHOLD && !hasInput && inBin >= HashMap.TREEIFY_THRESHOLD) HeapsumKeys.unknownOrder();
  }

  private Node<K, V> nodeAt(int position) {
    Node<K, V> node = first.node;
    Guarded<K, V> e = first.later;
    for (int i = 1; i < count; i++, e = e.later) node = select(both(e.isPresent, e.position == position), e.node, node);
    return node;
  }

  @SuppressWarnings("unchecked")
  static <K, V> Node<K, V>[] newTable(int length) { return (Node<K, V>[]) new Node<?, ?>[length]; }
}
