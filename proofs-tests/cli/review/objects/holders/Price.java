// SPDX-License-Identifier: Apache-2.0
// An amount without a constant, whose methods all keep the invariant.
import java.util.Objects;

public class Price implements Comparable<Price> {
  private int cents;

  boolean valid() { return cents >= 0; }

  private static Price of(int cents) { Price m = new Price(); m.cents = cents; return m; }

  public Price half() { return of(cents / 2); }
  public Price min(Price other) { return other == null || cents <= other.cents ? this : of(other.cents); }
  public Price minChecked(Price other) { Objects.requireNonNull(other); return of(Math.min(cents, other.cents)); }
  public void copyFrom(Price other) { cents = Objects.requireNonNull(other).cents; }
  public void clearIfSame(Price other) { if (equals(other)) cents = 0; }
  public void halve() { cents /= 2; }
  public int compareTo(Price other) { return other == null ? 1 : Integer.compare(cents, other.cents); }
  @Override public boolean equals(Object o) { return o instanceof Price && ((Price) o).cents == cents; }
  @Override public int hashCode() { return cents; }
}
