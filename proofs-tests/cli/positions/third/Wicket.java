// SPDX-License-Identifier: Apache-2.0
import java.util.function.IntConsumer;

/** A list whose refusals of an argument share their place with failures. */
public class Wicket {
  static final class Ticket {
    int fee;
    Ticket next;
  }

  static final class Rules {
    private static final int LEAST = Integer.signum(0);

    private Rules() {}

    static synchronized void check(int fee) {
      if (fee < LEAST) throw new IllegalArgumentException();
    }
  }

  private Ticket first;
  private int size, total;

  boolean valid() {
    int n = 0;
    for (Ticket t = first; t != null; t = t.next)
      if (++n > size) return false;
    return n == size;
  }

  public void add(int fee) {
    Ticket t = new Ticket();
    t.fee = fee;
    t.next = first;
    first = t;
    size++;
  }

  private static void raise(RuntimeException failure) {
    throw failure;
  }

  public int quote(int fee) {
    if (fee < 0) throw new IllegalArgumentException();
    return fee + size;
  }

  public int quote_throwsErrorWithoutLoop(int fee) throws Throwable {
    if (fee < 0) throw size > 50 ? new AssertionError() : new IllegalArgumentException();
    return fee + size;
  }

  public void sell(int fee) {
    if (fee < 0) throw new IllegalArgumentException();
    add(fee);
  }

  public void sell_throwsErrorBeforeWrite(int fee) throws Throwable {
    if (fee < 0) throw size > 50 ? new AssertionError() : new IllegalArgumentException();
    add(fee);
  }

  private void verify(int fee, boolean alsoRoom) {
    if (fee < 0) throw new IllegalArgumentException();
    if (alsoRoom) verify(50 - size, false);
  }

  public void admit(int fee) {
    verify(fee, false);
    add(fee);
  }

  public void admit_helperCallsItself(int fee) {
    verify(fee, true);
    add(fee);
  }

  public void charge(int fee) {
    if (fee > 0) {
      int due = fee;
      total += due;
    }
    int rest = size % 64;
    total += rest;
  }

  public void charge_reusesSlotOfArgument(int fee) {
    if (fee > 0) {
      int due = fee;
      total += due;
    }
    int rest = size % 64;
    if (rest == 1) throw new IllegalStateException();
    total += rest;
  }

  public int half() throws IllegalStateException {
    if (size % 2 == 0) raise(new IllegalStateException());
    return size / 2;
  }

  public int half_raisesUndocumented() throws IllegalStateException {
    if (size % 2 == 0) raise(new IllegalStateException());
    if (size > 50) raise(new ArithmeticException());
    return size / 2;
  }

  private static IntConsumer check() {
    return fee -> {
      if (fee < 0) throw new IllegalArgumentException();
    };
  }

  public void toll(int fee) {
    check().accept(fee);
    add(fee);
  }

  public void toll_sharesLambda(int fee) {
    IntConsumer check = check();
    check.accept(fee);
    check.accept(50 - size);
    add(fee);
  }

  public void pay(int fee) {
    Rules.check(fee);
    add(fee);
  }

  public void pay_sharesHelperOfOtherClass(int fee) {
    Rules.check(fee);
    Rules.check(50 - size);
    add(fee);
  }
}
