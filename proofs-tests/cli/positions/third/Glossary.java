// SPDX-License-Identifier: Apache-2.0
import java.util.Objects;

/** Generic keys in an array, with methods that refuse one null argument and accept another. */
public class Glossary<K> {
  private final Object[] keys;
  private int size;

  public Glossary(int room) {
    keys = new Object[Math.max(room, 1)];
  }

  boolean valid() {
    if (keys == null || size < 0 || size > keys.length) return false;
    for (int i = 0; i < size; i++)
      if (keys[i] == null) return false;
    return true;
  }

  private static int hashOf(Object key) {
    return key.hashCode();
  }

  private boolean hasSpareCell() {
    return size > 50 && size < keys.length;
  }

  public void append(K key) {
    if (key != null && size < keys.length) keys[size++] = key;
  }

  public void append_acceptsNullWhenLong(K key) {
    if (size <= 50) key.hashCode();
    if (size < keys.length) keys[size++] = key;
  }

  public int hash(K key, K salt) {
    int extra = salt == null ? 0 : 1;
    return hashOf(key) + extra;
  }

  public int hash_readsSpareCellWithoutSalt(K key, K salt) {
    int extra = salt == null ? 0 : 1;
    int hash = hashOf(key) + extra;
    return salt == null && hasSpareCell() ? hash + hashOf(keys[size]) : hash;
  }

  public Object choose(K key, String note) {
    if (note != null && size > 0) return keys[0];
    return Objects.requireNonNull(key);
  }

  public Object choose_requiresSpareCellWithoutNote(K key, String note) {
    if (note != null && size > 0) return keys[0];
    return Objects.requireNonNull(note == null && hasSpareCell() ? keys[size] : key);
  }

  public int mix(K key, K other) {
    if (size > 50) return hashOf(key) + hashOf(keys[size - 1]);
    return hashOf(key) + hashOf(other);
  }

  public int mix_readsSpareCellForUnusedNull(K key, K other) {
    if (hasSpareCell()) return hashOf(key) + hashOf(keys[other == null ? size : size - 1]);
    return hashOf(key) + hashOf(other);
  }

  public void push(K key) {
    key.hashCode();
    if (size < keys.length) keys[size++] = key;
  }

  public void push_countsBeforeRefusal(K key) {
    if (size == keys.length) return;
    int at = size;
    if (at > 50) size++;
    key.hashCode();
    keys[at] = key;
    size = at + 1;
  }
}
