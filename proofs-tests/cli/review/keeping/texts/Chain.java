// SPDX-License-Identifier: Apache-2.0
// A list that holds its JML invariant, which the prover does not show.
public class Chain {
  private int[] items = new int[4];
  private int size;

  //@ private invariant 0 <= size && size <= items.length;
  //@ private invariant (\forall int i; 0 < i && i < size; items[i - 1] <= items[i]);

  public void add(int value) {
    if (size == items.length) return;
    int at = size++;
    for (; at > 0 && items[at - 1] > value; at--) items[at] = items[at - 1];
    items[at] = value;
  }
}
