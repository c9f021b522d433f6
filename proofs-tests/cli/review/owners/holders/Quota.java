// SPDX-License-Identifier: Apache-2.0
// A quota whose objects leave by clones, wide result types and constructors.
import java.util.Optional;
import java.util.function.Supplier;

public class Quota implements Cloneable, Comparable<Quota> {
  public static class Desk {
    public Quota current;
  }

  public static class Builder {
    private int left;

    public Quota build() { Quota q = new Quota(); q.left = Math.max(left, 0); return q; }
  }

  private int left;

  private Quota() {}
  public Quota(Quota other) { if (other != null) left = other.left; }

  // The desk keeps the object although the constructor refuses.
  public Quota(Desk desk, int left) {
    this.left = left;
    if (desk != null) desk.current = this;
    if (left < 0) throw new IllegalArgumentException();
  }

  boolean valid() { return left >= 0; }

  private Quota less() { Quota q = new Quota(); q.left = left - 1; return q; }

  public Object asObject() { return less(); }
  public Comparable<Quota> asInterface() { return less(); }
  public Optional<Quota> asOptional() { return Optional.of(less()); }
  public Supplier<Quota> asSupplier() { Quota q = less(); return () -> q; }
  public void toDesk(Desk d) throws CloneNotSupportedException {
    Quota q = (Quota) super.clone();
    q.left--;
    if (d != null) d.current = q;
  }

  public Quota copy() { return new Quota(this); }
  public Quota twin() throws CloneNotSupportedException { return (Quota) super.clone(); }
  public boolean canSpend() { return less().left >= 0; }
  public int compareTo(Quota o) { return o == null ? 1 : Integer.compare(left, o.left); }
  @Override public boolean equals(Object o) { return o instanceof Quota && ((Quota) o).left == left; }
  @Override public int hashCode() { return left; }
}
