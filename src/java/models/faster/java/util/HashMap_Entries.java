// SPDX-License-Identifier: Apache-2.0
package java.util;

import static java.lang.HeapsumIntrinsics.*;

import java.util.HashMap.Node;

/**
 * A HashMap is the JDK's own table while all its hash codes are known. A map of the input, and one that was changed at a key with a
 * symbolic hash code, has guarded entries. Views, iterators and spliterators stay the JDK's: they get their table from read$table.
 */
abstract class HashMap_Entries<K, V> extends AbstractMap_Made {
  Node<K, V>[] table;
  int size, modCount, threshold;
  float loadFactor;
  HeapsumEntries<K, V> entries$;

  native Node<K, V> newNode(int hash, K key, V value, Node<K, V> next);
  native void treeifyBin(Node<K, V>[] table, int hash);
  native void afterNodeAccess(Node<K, V> node);
  native void afterNodeInsertion(boolean evicts);
  native void afterNodeRemoval(Node<K, V> node);
  private native V original$putVal(int hash, K key, V value, boolean onlyIfAbsent, boolean evicts);
  private native Node<K, V> original$removeNode(int hash, Object key, Object value, boolean matchesValue, boolean isMovable);
  private native Node<K, V>[] original$resize();
  private native void original$putMapEntries(Map<? extends K, ? extends V> from, boolean evicts);
  private native boolean original$containsValue(Object value);
  private native void original$clear();
  private native void original$reinitialize();
  /** Reads the field without assuming that the map is well formed. */
  private native Node<K, V>[] uncheckedTable();

  static int hash(Object key) {
    if (key == null) return 0;
    int code = key instanceof Enum ? HeapsumKeys.hashOf(key) : key.hashCode();
    return code ^ code >>> 16;
  }

  /** The JDK's code for the links of a LinkedHashMap must know whether a node is there. */
  boolean isLinked() { return false; }

  final boolean isGuarded() {
    if (entries$ != null) return true;
    if (made$) return false;
    // One bin is enough for all contents and orders. A given heap may have more.
    Node<K, V>[] given = uncheckedTable();
    int bins = given == null ? 0 : isKnown(given.length) ? given.length : 1;
    if (given != null) assume(given.length == bins);
    Object bounded = new Node<?, ?>[size];  // the bound on arrays is that on entries
    entries$ = listed(bins);
    return true;
  }

  /** The number of an object is symbolic only in a merged state, where it is one of a few literals. */
  private boolean usesBins(int hash, Object key) {
    if (!made$ || entries$ != null) return !isGuarded();
    if (isKnown(hash) && table != null) return true;
    return isKnown(hash) && isKnown(threshold) || HeapsumKeys.isNumbered(key);
  }

  private HeapsumEntries<K, V> listed(int bins) {
    HeapsumEntries<K, V> all = new HeapsumEntries<>(bins);
    all.addAll(table, size, !made$);
    return all;
  }

  private HeapsumEntries<K, V> entries() { return isGuarded() ? entries$ : listed(table == null ? 0 : table.length); }

  final Node<K, V>[] read$table() {
    if (made$ && !isLinked() && (entries$ == null ? size : entries$.count) > 1 && HeapsumOrder.isOpen(this)) return shuffled();
    if (!isGuarded()) return table;
    if (entries$.ordered == null && entries$.count > 0) {
      int known = knownSize();
      // An input has one bin, and a larger table may put a new key anywhere.
      if (!made$ && known > 1 && !isLinked() && HeapsumOrder.isOpen(this)) return shuffled();
      entries$.sort(known);
    }
    return entries$.ordered;
  }

  private Node<K, V>[] shuffled() {
    if (entries$ == null || entries$.ordered == null || !entries$.isShuffled) {
      HeapsumOrder.limit(size);
      entries$ = entries();
      table = entries$.spread();
      entries$.shuffle(knownSize());
    }
    return entries$.ordered;
  }

  /** The JDK's code allocates arrays of this length. */
  final int read$size() { return entries$ == null ? size : knownSize(); }

  private int knownSize() {
    int known = HeapsumKeys.literal(size, entries$.count);
    if (made$) restate$(this, known);
    return known;
  }

  /** Stores the size that the map has already, as a literal. */
  private static void restate$(HashMap_Entries<?, ?> map, int known) { map.size = known; }

  public int size() { return size; }

  public boolean isEmpty() { return size == 0; }

  final Node<K, V> find(int hash, Object key) {
    if (!usesBins(hash, key)) return entries().find(hash, key);
    Node<K, V>[] bins = uncheckedTable();
    return bins == null ? null : findInBin(bins[hash & bins.length - 1], hash, key);
  }

  private Node<K, V> findInBin(Node<K, V> node, int hash, Object key) {
    if (node instanceof HashMap.TreeNode<K, V> tree) return tree.getTreeNode(hash, key);
    while (node != null && !(node.hash == hash && (key == node.key || key != null && key.equals(node.key)))) node = node.next;
    return node;
  }

  final Node<K, V> getNode(Object key) {
    isGuarded();
    return table == null ? null : find(hash(key), key);
  }

  private V valueOf(Node<K, V> node, V otherwise) {
    boolean isAbsent = same(node, null);
    if (isKnown(isAbsent)) return isAbsent ? otherwise : node.value;
    return select(isAbsent, new Node<K, V>(0, null, otherwise, null), node).value;
  }

  public V get(Object key) {
    Node<K, V>[] bins = made$ && entries$ == null ? uncheckedTable() : null;
    if (bins == null) return valueOf(getNode(key), null);
    int hash = hash(key);
    if (!isKnown(hash) || bins != uncheckedTable()) return valueOf(find(hash, key), null);
    Node<K, V> node = findInBin(bins[hash & bins.length - 1], hash, key);
    return node == null ? null : node.value;
  }

  public V getOrDefault(Object key, V otherwise) { return valueOf(getNode(key), otherwise); }

  public boolean containsKey(Object key) { return !same(getNode(key), null); }

  public boolean containsValue(Object value) { return isGuarded() ? entries$.containsValue(value) : original$containsValue(value); }

  public V remove(Object key) { return valueOf(removeNode(hash(key), key, null, false, true), null); }

  final V putVal(int hash, K key, V value, boolean onlyIfAbsent, boolean evicts) {
    // Most keys with a known hash code find their bin empty, or are its first. That takes far fewer steps than the general case.
    Node<K, V>[] bins;
    if (made$ && entries$ == null && isKnown(hash) && (bins = uncheckedTable()) != null) {
      Node<K, V> first = bins[hash & bins.length - 1];
      if (first == null) {
        bins[hash & bins.length - 1] = newNode(hash, key, value, null);
        modCount++;
        if (++size > threshold) resize();
        afterNodeInsertion(evicts);
        return null;
      }
      if (onlyIfAbsent || first.hash != hash || first.key != key) return original$putVal(hash, key, value, onlyIfAbsent, evicts);
      V old = first.value;
      first.value = value;
      afterNodeAccess(first);
      return old;
    }
    if (usesBins(hash, key)) return original$putVal(hash, key, value, onlyIfAbsent, evicts);
    HeapsumEntries<K, V> all = entries();
    Node<K, V> node = all.find(hash, key);
    boolean isNew = same(node, null);
    // An iterator may be walking the ordered table, which must then stay as it is unless the key is new.
    if (isLinked() || all.ordered != null || isKnown(isNew)) {
      if (node != null) {
        V old = store(node, value, onlyIfAbsent);
        afterNodeAccess(node);
        return old;
      }
      isNew = true;
    }
    entries$ = all;
    Node<K, V> fresh = newNode(hash, key, null, null);
    V old = store(select(isNew, fresh, node), value, onlyIfAbsent);
    insert(fresh, isNew, false);
    grow(both(isNew, size > threshold));
    afterNodeInsertion(evicts);
    return old;
  }

  private V store(Node<K, V> node, V value, boolean onlyIfAbsent) {
    V old = node.value;
    node.value = onlyIfAbsent ? select(same(old, null), value, old) : value;
    return old;
  }

  private void insert(Node<K, V> node, boolean isPresent, boolean isFirstInBin) {
    if (table == null) resize();
    entries$.add(node, isPresent, isFirstInBin);
    table = entries$.spread();
    size += select(isPresent, 1, 0);
    modCount += select(isPresent, 1, 0);
  }

  /** The methods that take a function enlarge the table before they look for the key. */
  final Node<K, V> findAfterGrowth(int hash, K key) {
    if (!isKnown(threshold) && !usesBins(hash, key)) entries$ = entries();
    if (table == null) resize();
    else if (isGuarded()) grow(size > threshold);
    else if (size > threshold) resize();
    return find(hash, key);
  }

  /** They add a key at the start of its bin. */
  final void prepend(int hash, K key, V value) {
    if (usesBins(hash, key)) {
      prependToBin(hash, key, value);
    } else {
      entries$ = entries();
      insert(newNode(hash, key, value, null), true, true);
    }
    afterNodeInsertion(true);
  }

  @SuppressWarnings("unchecked")
  private void prependToBin(int hash, K key, V value) {
    int bin = hash & table.length - 1;
    if (table[bin] instanceof HashMap.TreeNode<K, V> tree) {
      tree.putTreeVal((HashMap<K, V>) (Object) this, table, hash, key, value);
    } else {
      Node<K, V> node = table[bin] = newNode(hash, key, value, table[bin]);
      for (int i = 1; i < HashMap.TREEIFY_THRESHOLD && node != null; i++) node = node.next;
      if (node != null) treeifyBin(table, hash);
    }
    size++;
    modCount++;
  }

  final Node<K, V> removeNode(int hash, Object key, Object value, boolean matchesValue, boolean isMovable) {
    if (usesBins(hash, key)) return original$removeNode(hash, key, value, matchesValue, isMovable);
    HeapsumEntries<K, V> all = entries();
    Node<K, V> node = all.find(hash, key);
    boolean isAbsent = same(node, null);
    if (isLinked() || matchesValue || isKnown(isAbsent) || all.count == 0) {
      if (node == null || matchesValue && !Objects.equals(value, node.value)) return null;
      isAbsent = false;
    }
    entries$ = all;
    all.remove(node, table);
    if (all.isShuffled && isMovable && node != null) all.isShuffled = false;  // only an iterator's own removal keeps the order
    size -= select(isAbsent, 0, 1);
    modCount += select(isAbsent, 0, 1);
    afterNodeRemoval(node);
    return node;
  }

  final Node<K, V>[] resize() {
    if (!isGuarded()) return original$resize();
    if (table == null) {
      entries$.bins = select(threshold > 0, threshold, HashMap.DEFAULT_INITIAL_CAPACITY);
      threshold = thresholdFor(entries$.bins);
      table = entries$.spread();
    } else {
      grow(true);
    }
    return table;
  }

  /** The capacity decides only the order of iteration. */
  private void grow(boolean isFull) {
    if (isKnown(threshold) && entries$.count <= threshold && !isKnown(isFull)) return;
    if (made$ && entries$.ordered != null && isFull) {
      table = entries$.spread();
      entries$.ordered = null;
    }
    int bins = entries$.bins;
    threshold = select(isFull, select(bins < HashMap.DEFAULT_INITIAL_CAPACITY, thresholdFor(2 * bins), 2 * threshold), threshold);
    entries$.bins = select(isFull, 2 * bins, bins);
  }

  private int thresholdFor(int bins) {
    return made$ && loadFactor != HashMap.DEFAULT_LOAD_FACTOR ? (int) (bins * loadFactor) : bins - (bins + 3 >> 2);
  }

  final void putMapEntries(Map<? extends K, ? extends V> from, boolean evicts) {
    if (from instanceof HashMap_Entries<?, ?> other) other.read$size();
    Object before = HeapsumOrder.hide(isLinked() ? null : from);
    try {
      if (made$) original$putMapEntries(from, evicts);
      else for (Map.Entry<? extends K, ? extends V> e : from.entrySet()) putEntry(e.getKey(), e.getValue(), evicts);
    } finally {
      HeapsumOrder.restore(before);
    }
  }

  private void putEntry(K key, V value, boolean evicts) { putVal(hash(key), key, value, false, evicts); }

  public void clear() {
    if (isGuarded()) entries$ = new HeapsumEntries<>(entries$.bins);
    original$clear();
    if (isGuarded()) size = 0;
  }

  void reinitialize() {
    original$reinitialize();
    if (!made$) loadFactor = HashMap.DEFAULT_LOAD_FACTOR;
    made$ = true;
    entries$ = null;
  }
}
