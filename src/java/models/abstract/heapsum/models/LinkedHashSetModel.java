// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import java.util.Collection;
import java.util.Spliterator;

/** A LinkedHashSet with plain elements. The model forgets the order. */
@Replaces("java.util.LinkedHashSet")
@SuppressWarnings("serial")
public final class LinkedHashSetModel<E> extends HashSetModel<E> {
  public LinkedHashSetModel() {}

  public LinkedHashSetModel(int capacity) { super(capacity); }

  public LinkedHashSetModel(Collection<? extends E> from) { super(from); }

  @Override
  public Spliterator<E> spliterator() { return table.spliterator(this, true, Spliterator.DISTINCT); }
}
