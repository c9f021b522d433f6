// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;

/** A list whose refusals share their place with failures. */
public class Turnstile {
  static final class Visit {
    int fee;
    Visit next;
  }

  private Visit first;
  private int size, reads;

  boolean valid() {
    int n = 0;
    for (Visit v = first; v != null; v = v.next)
      if (++n > size) return false;
    return n == size;
  }

  public void add(int fee) {
    Visit v = new Visit();
    v.fee = fee;
    v.next = first;
    first = v;
    size++;
  }

  private int feeAt(int index) {
    Visit v = first;
    for (int i = 0; i < index; i++) v = v.next;
    return v.fee;
  }

  private static void require(boolean condition) {
    if (!condition) throw new IllegalArgumentException();
  }

  public int get(int index) {
    if (index < 0 || index >= size) throw new IndexOutOfBoundsException();
    return feeAt(index);
  }

  public int get_throwsErrorWhenLong(int index) throws Throwable {
    if (index < 0 || index >= size)
      throw size > 50 ? new AssertionError() : new IndexOutOfBoundsException();
    return feeAt(index);
  }

  public int last() {
    if (size == 0) throw new NoSuchElementException();
    return feeAt(size - 1);
  }

  public int last_takesLowByteForSize() {
    if ((byte) size == 0) throw new NoSuchElementException();
    return feeAt(size - 1);
  }

  public int read(int index) {
    try {
      if (index < 0 || index >= size) throw new IndexOutOfBoundsException();
      return feeAt(index);
    } finally {
      reads++;
    }
  }

  public int read_failsBeforeFinally(int index) {
    try {
      if (index < 0 || index >= size) throw new IndexOutOfBoundsException();
      return feeAt(index > 50 ? index + 1 : index);
    } finally {
      reads++;
    }
  }

  public int audit(int index) {
    try {
      return get(index);
    } catch (RuntimeException e) {
      reads--;
      throw e;
    }
  }

  public int audit_rethrowsFailure(int index) {
    try {
      return get(index) / (size - 60);
    } catch (RuntimeException e) {
      reads--;
      throw e;
    }
  }

  public int charge(int fee) {
    require(fee >= 0);
    return size == 0 ? fee : feeAt(size - 1);
  }

  public int charge_requiresShortList(int fee) {
    require(fee >= 0);
    if (size > 50) require(feeAt(size - 1) == 0);
    return fee;
  }

  public int half() throws IllegalStateException {
    if (size % 2 == 0) throw new IllegalStateException();
    return feeAt(size / 2);
  }

  public int half_throwsUndocumented() throws IllegalStateException {
    if (size % 2 == 0) throw size > 50 ? new ArithmeticException() : new IllegalStateException();
    return feeAt(size / 2);
  }
}
