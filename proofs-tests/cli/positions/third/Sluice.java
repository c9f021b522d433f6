// SPDX-License-Identifier: Apache-2.0
/** A list that refuses calls while a flag is off, and whose refusals also test other things. */
public class Sluice {
  static final class Gate {
    Gate next;
  }

  private static int built;

  private Gate first;
  private int size;
  private boolean open;

  boolean valid() {
    int n = 0;
    for (Gate g = first; g != null; g = g.next)
      if (++n > size) return false;
    return n == size;
  }

  public void add() {
    Gate g = new Gate();
    g.next = first;
    first = g;
    size++;
    built++;
  }

  public void turn(boolean on) {
    open = on;
  }

  private static void require(boolean condition) {
    if (!condition) throw new IllegalStateException();
  }

  private static <T extends Throwable> void raise(T failure) throws T {
    throw failure;
  }

  private void dropFirst() {
    if (first == null) return;
    first = first.next;
    size--;
  }

  public void drain() {
    require(open);
    dropFirst();
  }

  public void drain_sharesHelperWithFlag() {
    require(open);
    require(size <= 50);
    dropFirst();
  }

  public int level() {
    int n = 0;
    for (Gate g = first; g != null; g = g.next) n++;
    if (!open) throw new IllegalStateException();
    return n;
  }

  public int level_testsCountBesideFlag() {
    int n = 0;
    for (Gate g = first; g != null; g = g.next) n++;
    if (!open || n > 50) throw new IllegalStateException();
    return n;
  }

  public void flush() {
    if (!open) raise(new IllegalStateException());
    dropFirst();
  }

  public void flush_raisesErrorInSameHelper() {
    if (!open) raise(new IllegalStateException());
    if (size > 50) raise(new AssertionError());
    dropFirst();
  }

  public int gauge() {
    if (!open) throw new IllegalStateException();
    return built;
  }

  public int gauge_testsStaticBesideFlag() {
    if (!open || built > 50) throw new IllegalStateException();
    return built;
  }

  public void shut() {
    boolean ready = open;
    if (!ready) throw new IllegalStateException();
    dropFirst();
  }

  public void shut_derivesFlagFromSize() {
    boolean ready = open;
    if (size > 50) ready = false;
    if (!ready) throw new IllegalStateException();
    dropFirst();
  }

  public void skim() {
    if (!open) throw new IllegalStateException();
    if (size > 50) dropFirst();
  }

  public void skim_refusesBetweenWrites() {
    boolean isLong = size > 50;
    if (isLong) size--;
    if (!open) throw new IllegalStateException();
    if (isLong) first = first.next;
  }
}
