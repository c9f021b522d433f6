// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Failures.nonNull;
import static heapsum.models.Failures.unmodelled;
import static heapsum.models.Primitives.refuse;

import java.util.Collection;
import java.util.Iterator;
import java.util.Spliterator;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * The spliterator of a list or a table, on which the JDK's streams run as they are. It binds to the collection at its
 * first use, and refuses after any later change, since the JDK may go on over stale elements.
 */
@Replaces({"java.util.ArrayList$ArrayListSpliterator", "java.util.LinkedList$LLSpliterator",
    "java.util.HashMap$KeySpliterator", "java.util.HashMap$ValueSpliterator", "java.util.HashMap$EntrySpliterator"})
final class Traversal<E> implements Spliterator<E> {
  private final Collection<E> source;
  private final IntSupplier version;
  private final int characteristics;
  private Iterator<E> rest;
  private int expected;
  private boolean hasAdvanced;
  private boolean isInCallback;
  private boolean isConstructed$;

  Traversal(Collection<E> source, IntSupplier version, int characteristics) {
    this.source = source;
    this.version = version;
    this.characteristics = characteristics;
    isConstructed$ = true;
  }

  /** A callback that has thrown also leaves the JDK's spliterators in different states. */
  private void checkUndisturbed() {
    if (!isConstructed$ || isInCallback || rest != null && expected != version.getAsInt()) {
      throw refuse("a stream whose source has changed");
    }
  }

  private void bind() {
    checkUndisturbed();
    if (rest != null) return;
    rest = source.iterator();
    expected = version.getAsInt();
  }

  private void advance(Consumer<? super E> action) {
    isInCallback = true;
    action.accept(rest.next());
    isInCallback = false;
    checkUndisturbed();
  }

  @Override
  public boolean tryAdvance(Consumer<? super E> action) {
    nonNull(action);
    bind();
    hasAdvanced = true;
    if (!rest.hasNext()) return false;
    advance(action);
    return true;
  }

  @Override
  public void forEachRemaining(Consumer<? super E> action) {
    nonNull(action);
    bind();
    hasAdvanced = true;
    while (rest.hasNext()) advance(action);
  }

  @Override
  public long estimateSize() {
    bind();
    if (hasAdvanced) throw refuse("the size of a spliterator that has advanced");
    return source.size();
  }

  @Override
  public int characteristics() {
    checkUndisturbed();
    // That of a table may have lost SIZED.
    if (hasAdvanced && (characteristics & SUBSIZED) == 0) throw refuse("the size of a spliterator that has advanced");
    return characteristics;
  }

  @Override
  public Spliterator<E> trySplit() { throw unmodelled(); }
}
