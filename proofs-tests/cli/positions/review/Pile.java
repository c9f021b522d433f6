// SPDX-License-Identifier: Apache-2.0
/** A binary heap with the least number first. */
public class Pile {
  private int[] keys;
  private int size;

  public Pile(int capacity) {
    keys = new int[Math.max(capacity, 1)];
  }

  boolean valid() {
    if (keys == null || size < 0 || size > keys.length) return false;
    for (int i = 1; i < size; i++)
      if (keys[i] < keys[(i - 1) / 2]) return false;
    return true;
  }

  public void pop() {
    if (size == 0) return;
    int key = keys[--size], at = 0;
    while (at < size / 2) {
      int child = 2 * at + 1;
      if (child + 1 < size && keys[child + 1] < keys[child]) child++;
      if (key <= keys[child]) break;
      keys[at] = keys[child];
      at = child;
    }
    keys[at] = key;
  }

  public void pop_missesLastChild() {
    if (size < 50) return;
    int key = keys[--size], at = 0;
    while (at < size / 2) {
      int child = 2 * at + 1;
      if (child + 2 < size && keys[child + 1] < keys[child]) child++;
      if (key <= keys[child]) break;
      keys[at] = keys[child];
      at = child;
    }
    keys[at] = key;
  }

  public void lower(int at, int key) {
    if (at >= 0 && at < size && key <= keys[at]) siftUp(at, key);
  }

  public void lower_alsoRaises(int at, int key) {
    if (at >= 50 && at < size) siftUp(at, key);
  }

  public void push(int key) {
    if (size < keys.length) siftUp(size++, key);
  }

  public void push_stopsAfterFiveLevels(int key) {
    if (size == keys.length) return;
    int at = size++;
    for (int n = 0; n < 5 && at > 0 && key < keys[(at - 1) / 2]; n++, at = (at - 1) / 2)
      keys[at] = keys[(at - 1) / 2];
    keys[at] = key;
  }

  public void raise(int floor) {
    for (int i = 0; i < size; i++) keys[i] = Math.max(keys[i], floor);
  }

  public void raise_stopsAtFirstGreater(int floor) {
    if (size < 50) return;
    for (int i = 0; i < size && keys[i] < floor; i++) keys[i] = floor;
  }

  public void dropLast() {
    if (size > 0) keys[--size] = 0;
  }

  public void dropLast_movesItToAnyLeaf() {
    if (size < 50) return;
    int key = keys[--size], at = 0;
    while (at < size / 2) at = 2 * at + 1;
    keys[at] = key;
  }

  private void siftUp(int at, int key) {
    for (; at > 0 && key < keys[(at - 1) / 2]; at = (at - 1) / 2) keys[at] = keys[(at - 1) / 2];
    keys[at] = key;
  }
}
