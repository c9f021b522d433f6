// SPDX-License-Identifier: Apache-2.0
import java.util.NoSuchElementException;

/** A list whose checker reads a limit that all lists share. */
public class Quota {
  static final class Claim {
    Claim next;
  }

  private static int limit = 1000;
  private Claim first;
  private int size;

  boolean valid() {
    int n = 0;
    for (Claim c = first; c != null; c = c.next)
      if (++n > size) return false;
    return n == size && size <= limit;
  }

  public void add() {
    if (size >= limit) return;
    Claim c = new Claim();
    c.next = first;
    first = c;
    size++;
  }

  public void fit() {
    if (size > 50 && size == limit) add();
  }

  public void fit_lowersLimitOfOthers() {
    if (size > 50) limit = size;
  }

  public void release() {
    if (size == 0) throw new NoSuchElementException();
    first = first.next;
    size--;
  }

  public void release_masksSize() {
    if ((size & 63) == 0) throw new NoSuchElementException();
    first = first.next;
    size--;
  }

  private String shed() {
    first = first.next;
    return "shed";
  }

  public void renew() {
    assert size < 50 || first != null : "empty";
  }

  public void renew_writesInAssertion() {
    assert size < 50 || shed() != null : "empty";
  }
}
