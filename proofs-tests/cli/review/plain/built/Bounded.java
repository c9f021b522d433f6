// SPDX-License-Identifier: Apache-2.0
public class Bounded {
  private final int capacity;
  private int size;

  public Bounded(int capacity) {
    if (capacity < 1) throw new IllegalArgumentException();
    this.capacity = capacity;
  }

  public boolean enter() {
    if (size >= capacity) return false;
    size++;
    return true;
  }

  public void leave() {
    if (size > 0) size--;
  }

  public boolean repOK() {
    return size >= 0 && size <= capacity;
  }
}
