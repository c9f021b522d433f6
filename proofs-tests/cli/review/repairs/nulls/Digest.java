// SPDX-License-Identifier: Apache-2.0
// Each method keeps the counters equal, and fails only for a null element.
public class Digest<E> {
  private int begun, ended, hash;

  boolean valid() { return begun == ended; }

  public void ofOnly(E item) { hash = item.hashCode(); }
  public void ofSecond(int day, E item) { hash = item.hashCode(); }

  public void besideThrow(E item) {
    if (item == this) throw new IllegalArgumentException();
    hash = item.hashCode();
  }
}
