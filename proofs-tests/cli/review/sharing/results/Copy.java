// SPDX-License-Identifier: Apache-2.0
// A counter that hands out copies under several types.
public class Copy implements Cloneable {
  private int n;
  boolean valid() { return n >= 0; }
  public void set(int v) { if (v >= 0) n = v; }
  private Copy less() { Copy c = new Copy(); c.n = n - 1; return c; }
  public Object asObject() { return less(); }
  public Cloneable asInterface() { return less(); }
  public Copy[] asArray() { return new Copy[] {less()}; }
  public java.util.Optional<Copy> asOptional() { return java.util.Optional.of(less()); }
  public java.util.function.IntSupplier asReference() { return less()::get; }
  public java.util.function.Supplier<Copy> lazily() { Copy c = less(); return () -> c; }
  public Object cloned() throws CloneNotSupportedException { Copy c = (Copy) super.clone(); c.n--; return c; }
  public void cloneInto(Copy[] a) throws CloneNotSupportedException {
    Copy c = (Copy) super.clone(); c.n--;
    if (a != null && a.length > 0) a[0] = c;
  }
  public Copy same() { Copy c = new Copy(); c.n = n; return c; }
  public Object sameAsObject() { return same(); }
  public Object self() { return this; }
  public int get() { return n; }
  public int scratch() { return less().n; }
  public java.util.function.IntSupplier getter() { return () -> n; }
}
