// SPDX-License-Identifier: Apache-2.0
import java.util.Objects;

/** Sorted generic keys, where a null argument and a null cell fail at one place. */
public class Lexicon<K extends Comparable<K>> {
  private final Object[] keys;
  private int size;

  public Lexicon(int room) {
    keys = new Object[Math.max(room, 1)];
  }

  @SuppressWarnings("unchecked")
  private K at(int index) {
    return (K) keys[index];
  }

  boolean valid() {
    if (keys == null || size < 0 || size > keys.length) return false;
    for (int i = 0; i < size; i++)
      if (keys[i] == null || i > 0 && at(i - 1).compareTo(at(i)) > 0) return false;
    return true;
  }

  public void append(K key) {
    if (key == null || size == keys.length || size > 0 && at(size - 1).compareTo(key) > 0) return;
    keys[size++] = key;
  }

  public int hash(K key) {
    int hash = key.hashCode();
    for (int i = 0; i < size; i++) hash += keys[i].hashCode();
    return hash;
  }

  public int hash_readsSpareCell(K key) {
    Object chosen = size > 50 && size < keys.length ? keys[size] : key;
    return chosen.hashCode();
  }

  public void pop(K witness) {
    witness.hashCode();
    if (size > 0) keys[--size] = null;
  }

  public void pop_readsClearedCell(K witness) {
    if (size > 0) keys[--size] = null;
    (size > 50 ? keys[size] : witness).hashCode();
  }

  public int rank(K key) {
    Objects.requireNonNull(key);
    int n = 0;
    while (n < size && at(n).compareTo(key) < 0) n++;
    return n;
  }

  public int rank_requiresSpareCell(K key) {
    Objects.requireNonNull(size > 50 && size < keys.length ? keys[size] : key);
    int n = 0;
    while (n < size && at(n).compareTo(key) < 0) n++;
    return n;
  }

  private Object checked(int index) {
    return keys[Objects.checkIndex(index, size)];
  }

  public Object peek(int index) {
    return checked(index);
  }

  public Object peek_checksOwnIndex(int index) {
    Object key = checked(index);
    return size > 50 ? checked(size) : key;
  }

  public int mix(K key) {
    int hash = key.hashCode();
    return size > 50 ? hash + keys[size - 1].hashCode() : hash;
  }

  public int mix_sharesHelperWithCell(K key) {
    int hash = hashOf(key);
    return size > 50 && size < keys.length ? hash + hashOf(keys[size]) : hash;
  }

  private static int hashOf(Object key) {
    return key.hashCode();
  }

  public void top(K key) {
    if (key != null && size > 0 && at(size - 1).compareTo(key) < 0) keys[size - 1] = key;
  }

  public void top_comparesMagnitudes(K key) {
    if (key == null || size < 50) return;
    int toFirst = at(0).compareTo(key), toLast = at(size - 1).compareTo(key);
    if (toFirst < 0 && toLast < 0 && toFirst != toLast) keys[0] = key;
  }
}
