// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Primitives.anyString;

import java.util.Map;

/** A LinkedHashMap with plain keys. The model forgets the order, and that of an input may be the order of access. */
@Replaces("java.util.LinkedHashMap")
@SuppressWarnings("serial")
public final class LinkedHashMapModel<K, V> extends HashMapModel<K, V> {
  /** It has the name of the JDK's field, so that inferred field invariants apply to it. */
  private boolean accessOrder;

  public LinkedHashMapModel() {}

  public LinkedHashMapModel(int capacity) { super(capacity); }

  public LinkedHashMapModel(Map<? extends K, ? extends V> from) { super(from); }

  public LinkedHashMapModel(int capacity, float loadFactor, boolean accessOrder) {
    super(capacity);
    if (!(loadFactor > 0)) throw new IllegalArgumentException(anyString());
    this.accessOrder = accessOrder;
  }

  @Override
  boolean isLinked() { return true; }

  /** The JDK counts the access as a modification, unless the node is the last already. */
  @Override
  void accessed() {
    if (accessOrder) table.mayMoveNodes();
  }
}
