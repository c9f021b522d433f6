package depot.money;

import java.util.Objects;

/** An amount in cents, never negative. */
public final class Money implements Comparable<Money> {
  public static final Money ZERO = new Money(0);
  private final long cents;

  private Money(long cents) {
    this.cents = cents;
  }

  public static Money ofCents(long cents) {
    if (cents < 0) throw new IllegalArgumentException("negative amount");
    return new Money(cents);
  }

  public long cents() {
    return cents;
  }

  public Money plus(Money other) {
    return new Money(Math.addExact(cents, Objects.requireNonNull(other, "other").cents));
  }

  public Money share(int people) {
    if (people < 0) throw new IllegalArgumentException("people"); // fix: if (people <= 0) throw new IllegalArgumentException("people");
    return new Money(cents / people); // bug
  }

  @Override
  public int compareTo(Money other) {
    return Long.compare(cents, other.cents);
  }

  @Override
  public boolean equals(Object other) {
    return other != null && ((Money) other).cents == cents; // bug, fix: return other instanceof Money && ((Money) other).cents == cents;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(cents);
  }
}
