// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Failures.nonNull;
import static heapsum.models.Failures.unmodelled;
import static heapsum.models.Primitives.length;
import static heapsum.models.Primitives.refuse;
import static heapsum.models.Primitives.unit;

import java.util.Spliterator;
import java.util.function.IntConsumer;

/** The spliterator of String.chars. It refuses within a callback, and after one has thrown. */
@Replaces({"java.lang.StringLatin1$CharsSpliterator", "java.lang.StringUTF16$CharsSpliterator"})
final class Units implements Spliterator.OfInt {
  private final String string;
  private int next;
  private boolean isIdle$;

  Units(String string) {
    this.string = string;
    isIdle$ = true;
  }

  @Override
  public long estimateSize() {
    if (!isIdle$) throw refuse("a stream of chars that is in use");
    return length(string) - next;
  }

  @Override
  public boolean tryAdvance(IntConsumer action) {
    nonNull(action);
    if (estimateSize() <= 0) return false;
    isIdle$ = false;
    action.accept(unit(string, next++));
    isIdle$ = true;
    return true;
  }

  @Override
  public void forEachRemaining(IntConsumer action) {
    nonNull(action);
    if (estimateSize() <= 0) return;
    isIdle$ = false;
    while (next < length(string)) action.accept(unit(string, next++));
    isIdle$ = true;
  }

  @Override
  public int characteristics() { return ORDERED | IMMUTABLE | SIZED | SUBSIZED; }

  @Override
  public Spliterator.OfInt trySplit() { throw unmodelled(); }
}
