// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;

/** A list whose refusals of the empty list also occur on long ones. */
public class Spool {
  static final class Turn {
    int length;
    Turn next;
  }

  private Turn first;
  private int size;

  boolean valid() {
    int n = 0;
    for (Turn t = first; t != null; t = t.next)
      if (++n > size) return false;
    return n == size;
  }

  public void add(int length) {
    Turn t = new Turn();
    t.length = length;
    t.next = first;
    first = t;
    size++;
  }

  /** Returns the size, which must fit into a byte. */
  public int size() {
    if (size > Byte.MAX_VALUE) throw new ArithmeticException();
    return size;
  }

  private int outer() {
    if (size == 0) throw new NoSuchElementException();
    return first.length;
  }

  private void clear() {
    first = null;
    size = 0;
  }

  public int cut() {
    int length = outer();
    if (size > 50) clear();
    return length;
  }

  public int cut_clearsFirst() {
    if (size > 50) clear();
    return outer();
  }

  public int measure() {
    return outer();
  }

  public int measure_asksNewSpool() {
    return (size > 50 ? new Spool() : this).outer();
  }

  public int share() {
    try {
      if (size > 0) return first.length / size;
    } catch (ArithmeticException e) {
      return 0;
    }
    throw new NoSuchElementException();
  }

  public int share_refusesAfterHandler() {
    try {
      if (size > 0) return first.length / (size - 60);
    } catch (ArithmeticException e) {
      first.length = 0;
    }
    throw new NoSuchElementException();
  }

  public int peek() {
    if (size == 0) throw new NoSuchElementException();
    return first.length;
  }

  public int peek_refusesWhereQueryFails() {
    if (size == 0 || size > 200) throw new NoSuchElementException();
    return first.length;
  }

  public void pop() {
    if (size == 0) throw new NoSuchElementException();
    first = first.next;
    size--;
  }

  public void pop_refusesRoundSizes() {
    if (size % 64 == 0) throw new NoSuchElementException();
    first = first.next;
    size--;
  }
}
