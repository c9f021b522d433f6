// SPDX-License-Identifier: Apache-2.0
package java.util;

import static java.lang.HeapsumIntrinsics.*;

/** See HeapsumNumbering. The other methods run the JDK's code with real hash codes. */
abstract class Hashtable_Numbered<K, V> extends Dictionary_Made {
  Entry[] table;
  int count, threshold, modCount;
  HeapsumNumbering numbering$;

  abstract static class Entry implements Map.Entry<Object, Object> {
    int hash;
    Object key;
    Entry next;

    /** The JDK takes the stored hash, which may be a number in place of the key's. */
    public int hashCode() { return key.hashCode() ^ Objects.hashCode(getValue()); }
  }

  final class Numbering extends HeapsumNumbering {
    Numbering(boolean isOfInput) { super(isOfInput); }

    protected int size() { return count; }

    protected Map.Entry<?, ?>[] table() { return table; }

    protected Map.Entry<?, ?> next(Map.Entry<?, ?> node) { return ((Entry) node).next; }

    protected int storedCode(Map.Entry<?, ?> node) { return ((Entry) node).hash; }

    @SuppressWarnings("unchecked")
    protected void move(Map.Entry<?, ?> node, int code) {
      give(storedCode(node));
      V value = original$remove(node.getKey());
      give(code);
      original$put((K) node.getKey(), value);
      modCount -= 2;
    }
  }

  private native V original$get(Object key);
  private native V original$put(K key, V value);
  private native V original$remove(Object key);
  private native void original$addEntry(int hash, K key, V value, int bin);
  private native Hashtable<?, ?> original$cloneHashtable();

  final HeapsumNumbering numbering() {
    if (numbering$ == null) numbering$ = new Numbering(!made$);
    return numbering$;
  }

  final Entry[] read$table() {
    numbering().restoreOrder();
    if (made$) return table;
    for (Entry e = table[0]; e != null; e = e.next)
      if (HeapsumKeys.isValue(e.key) && !(e.key instanceof Enum)) assume(e.hash == HeapsumNumbering.realCode(e.key));
    return table;
  }

  private void addEntry(int hash, K key, V value, int bin) {
    numbering().noteNewKey();
    original$addEntry(hash, key, value, bin);
  }

  final Hashtable<?, ?> cloneHashtable() {
    if (!made$) HeapsumKeys.leaveOutLargerTables();  // the copy has another order
    Hashtable<?, ?> copy = original$cloneHashtable();
    ((Hashtable_Numbered<?, ?>) (Object) copy).numbering$ = null;
    return copy;
  }

  @SuppressWarnings("unchecked")
  private V valueOf(Object key) {
    int code = HeapsumNumbering.realCode(key);
    if (!numbering().needsScan(key, code)) {
      HeapsumNumbering.give(code);
      return original$get(key);
    }
    Map.Entry<?, ?> node = numbering$.find(key);
    return node == null ? null : (V) node.getValue();
  }

  public V get(Object key) { return valueOf(key); }

  public boolean containsKey(Object key) { return valueOf(key) != null; }

  public V put(K key, V value) {
    if (count >= threshold) read$table();  // the order of a bin depends on when the table grows
    if (value != null) HeapsumNumbering.give(numbering().codeOf(key));
    return original$put(key, value);
  }

  public V remove(Object key) {
    HeapsumNumbering.give(numbering().codeOf(key));
    return original$remove(key);
  }
}
