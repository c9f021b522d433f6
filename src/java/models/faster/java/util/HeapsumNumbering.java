// SPDX-License-Identifier: Apache-2.0
package java.util;

import static java.lang.HeapsumIntrinsics.*;

/**
 * Lets the JDK's code of Hashtable and ConcurrentHashMap run without symbolic hash codes. A value is found by equals, and a new one
 * gets a serial number as its hash code. Before any code can see the order, the table inserts those keys again by their real codes.
 */
public abstract class HeapsumNumbering {
  private final boolean isOfInput;
  private boolean isOrderSeen, isIterated, hasNewKey;
  private int serial;
  private Numbered first, last;
  private HeapsumWalk lastWalk;

  private static final class Numbered {
    Object key;
    int number;
    Numbered later;
  }

  protected HeapsumNumbering(boolean isOfInput) { this.isOfInput = isOfInput; }

  protected abstract int size();

  protected abstract Map.Entry<?, ?>[] table();

  protected abstract Map.Entry<?, ?> next(Map.Entry<?, ?> node);

  /** Returns a hash code for which the table would store the hash that the node has. */
  protected abstract int storedCode(Map.Entry<?, ?> node);

  /** Moves the node to the bin of the code. */
  protected abstract void move(Map.Entry<?, ?> node, int code);

  /** Calls hashCode, with numbers for identity hashes. */
  public static native int realCode(Object key);

  /** Sets the result of the next call of hashCode in the JDK's code of these tables. */
  public static native void give(int code);

  public final boolean hasNumbers() { return isOfInput || serial > 0; }

  /** True if the key must be compared with all keys. */
  public final boolean needsScan(Object key, int code) {
    return (hasNumbers() || !isKnown(code)) && HeapsumKeys.isValue(key);
  }

  /** Returns the node of a value, or null, as a guarded set. */
  public final Map.Entry<?, ?> find(Object key) {
    Map.Entry<?, ?>[] table = table();
    Map.Entry<?, ?> found = null, node = null;
    int bin = 0;
    for (int i = 0, size = size(); i < size; i++, node = next(node)) {
      for (; bin < table.length && (node == null || node.getKey() == null); bin++) node = table[bin];  // computeIfAbsent reserves bins
      boolean matches = key.equals(node.getKey());
      if (isOfInput) assume(either(!matches, same(found, null)));
      found = select(matches, node, found);
    }
    return found;
  }

  /** Returns the hash code with which the table is to change the key's entry. */
  public final int codeOf(Object key) {
    int code = realCode(key);
    if (!needsScan(key, code)) {
      if (serial > 0 && !isOfInput) restoreOrder();
      return code;
    }
    Map.Entry<?, ?> node = find(key);
    if (node != null) return storedCode(node);
    if (isOrderSeen) return code;
    Numbered added = new Numbered();
    added.key = key;
    if (serial == 0) first = added;
    else last.later = added;
    last = added;
    return added.number = ++serial;
  }

  /** An iteration that has begun may or may not see the key. */
  public final void noteNewKey() {
    hasNewKey = true;
    if (isOfInput && isIterated) HeapsumKeys.leaveOutLargerTables();
  }

  private void noteIteration() {
    isIterated = true;
    if (isOfInput && hasNewKey && size() > 1) HeapsumKeys.leaveOutLargerTables();
  }

  /** Starts an iteration over the table, which is the owner's. Returns null if it has the JDK's order. */
  public final HeapsumWalk walk(Object owner) {
    noteIteration();
    if (isOfInput || size() == 0 || !HeapsumOrder.isOpen(owner)) return null;
    return lastWalk = new HeapsumWalk(this, lastWalk);
  }

  final Object[] nodes() {
    HeapsumOrder.limit(size());
    Object[] all = new Object[size()];
    Map.Entry<?, ?>[] table = table();
    Map.Entry<?, ?> node = null;
    for (int i = 0, bin = 0; i < all.length; i++, node = next(node)) {
      for (; bin < table.length && node == null; bin++) node = table[bin];
      if (node.getKey() == null) HeapsumOrder.unknownWalk();  // a reserved bin, or a tree
      all[i] = node;
    }
    return all;
  }

  final boolean hasKnownCodes(Object[] nodes) {
    for (Object node : nodes) if (!isKnown(storedCode((Map.Entry<?, ?>) node))) return false;
    return true;
  }

  public final void restoreOrder() {
    isOrderSeen = true;
    Numbered e = first;
    for (int i = 0; i < serial; i++, e = e.later) {
      Map.Entry<?, ?> node = find(e.key);
      if (node == null || storedCode(node) != e.number) continue;
      move(node, realCode(e.key));
    }
    serial = 0;
  }
}
