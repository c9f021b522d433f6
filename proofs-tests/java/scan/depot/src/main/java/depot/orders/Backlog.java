package depot.orders;

import java.util.Iterator;
import java.util.NoSuchElementException;

/** A linked queue of order numbers. */
public class Backlog implements Iterable<Integer> {
  private static final class Link {
    final int order;
    Link next;

    Link(int order) {
      this.order = order;
    }
  }

  private Link first;
  private Link last;
  private int size;

  public void append(int order) {
    Link link = new Link(order);
    if (last == null) first = link;
    else last.next = link;
    last = link;
    size++;
  }

  public int poll() {
    if (size == 0) throw new NoSuchElementException();
    int order = first.order; // bug
    first = first.next; // fix: if ((first = first.next) == null) last = null;
    size--;
    return order;
  }

  public boolean contains(int order) {
    if (first == null) return false;
    Link at = first;
    while (at.order != order) at = at.next; // bug, fix: while (at != null && at.order != order) at = at.next;
    return at != null;
  }

  @Override
  public Iterator<Integer> iterator() {
    return new Iterator<>() {
      private Link at = first;

      @Override
      public boolean hasNext() {
        return at != null;
      }

      @Override
      public Integer next() {
        if (at == null) throw new NoSuchElementException();
        int order = at.order;
        at = at.next;
        return order;
      }
    };
  }
}
