// SPDX-License-Identifier: Apache-2.0
/** Sorted generic keys, in an array that the caller supplies. */
public class Shelf<K extends Comparable<K>> {
  private final K[] keys;
  private final Object[] spare;
  private int size;

  public Shelf(K[] room, Object[] spareRoom) {
    keys = room.clone();
    spare = spareRoom.clone();
  }

  boolean valid() {
    if (keys == null || spare == null || spare == keys || size < 0 || size > keys.length)
      return false;
    for (int i = 0; i < size; i++)
      if (keys[i] == null || i > 0 && keys[i - 1].compareTo(keys[i]) > 0) return false;
    return true;
  }

  public void append(K key) {
    if (key == null || size == keys.length || size > 0 && keys[size - 1].compareTo(key) > 0) return;
    keys[size++] = key;
  }

  public void trim(K bound) {
    while (bound != null && size > 0 && keys[size - 1].compareTo(bound) > 0) keys[--size] = null;
  }

  public void trim_clearsNeighbour(K bound) {
    while (bound != null && size > 50 && keys[size - 1].compareTo(bound) > 0)
      keys[--size - 1] = null;
  }

  public void repeat() {
    if (size == 0 || size == keys.length) return;
    keys[size] = keys[size - 1];
    size++;
  }

  public void repeat_negatesOrder() {
    if (size < 50 || size == keys.length || -keys[0].compareTo(keys[size - 1]) > 0) return;
    keys[size] = keys[0];
    size++;
  }

  public void level() {
    if (size > 1 && keys[0].compareTo(keys[size - 1]) == 0) keys[1] = keys[0];
  }

  public void level_narrowsOrder() {
    if (size > 50 && (byte) keys[0].compareTo(keys[size - 1]) == 0) keys[size - 1] = keys[0];
  }

  public void clearSpare() {
    for (int i = 0; i < size && i < spare.length; i++) spare[i] = null;
  }

  public void clearSpare_storesKeysInAnyArray() {
    if (size > 50) for (int i = 0; i < size && i < spare.length; i++) spare[i] = keys[i];
  }

  public void dropFirst() {
    if (size == 0) return;
    System.arraycopy(keys, 1, keys, 0, --size);
    keys[size] = null;
  }

  public void dropFirst_copiesTooFew() {
    if (size < 50) return;
    keys[size - 2] = null;
    System.arraycopy(keys, 1, keys, 0, --size - 1);
  }
}
