// SPDX-License-Identifier: Apache-2.0
// An amount whose methods all keep the invariant.
import java.util.Objects;

public class Money implements Comparable<Money> {
  private static final Money ZERO = new Money();
  private int cents;

  boolean valid() { return cents >= 0; }

  private static Money of(int cents) { Money m = new Money(); m.cents = cents; return m; }

  public Money half() { return of(cents / 2); }
  public Money min(Money other) { return other == null || cents <= other.cents ? this : of(other.cents); }
  public Money minChecked(Money other) { Objects.requireNonNull(other); return of(Math.min(cents, other.cents)); }
  public void copyFrom(Money other) { cents = Objects.requireNonNull(other).cents; }
  public boolean isZero() { return equals(ZERO); }
  public void clearIfSame(Money other) { if (equals(other)) cents = 0; }
  public void halve() { cents /= 2; }
  public int compareTo(Money other) { return other == null ? 1 : Integer.compare(cents, other.cents); }
  @Override public boolean equals(Object o) { return o instanceof Money && ((Money) o).cents == cents; }
  @Override public int hashCode() { return cents; }
}
