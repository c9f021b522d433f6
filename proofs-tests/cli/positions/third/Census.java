// SPDX-License-Identifier: Apache-2.0
import java.util.concurrent.atomic.AtomicInteger;

/** A list whose checker leaves its count in several places, and clears a number that it tests. */
public class Census {
  static final class Home {
    Home next;
  }

  private static int latest;

  private final AtomicInteger published = new AtomicInteger();
  private Home first;
  private int size, counted, pending, quota = 100;

  boolean valid() {
    int n = 0;
    for (Home h = first; h != null; h = h.next)
      if (++n > size) return false;
    if (published == null || pending < 0 || pending > quota) return false;
    pending = 0;
    latest = counted = n;
    published.set(n);
    return counted() == size;
  }

  private int counted() {
    return counted;
  }

  public void add() {
    Home h = new Home();
    h.next = first;
    first = h;
    size++;
    if (pending < quota) pending++;
  }

  private void dropFirst(int before) {
    first = first.next;
    size = before - 1;
  }

  public void raze() {
    if (first != null) dropFirst(size);
  }

  public void raze_trustsCheckersAtomic() {
    if (first != null) dropFirst(published.get());
  }

  public void move() {
    if (size > 1) dropFirst(size);
  }

  public void move_trustsCheckersStatic() {
    if (size > 1) dropFirst(latest);
  }

  public boolean merge() {
    if (first != null) dropFirst(size);
    return valid();
  }

  public boolean merge_sharesGetterWithChecker() {
    if (first != null) dropFirst(counted());
    return valid();
  }

  public void close() {
    quota = pending = 0;
  }

  public void close_countsOnCheckersReset() {
    quota = 0;
  }
}
