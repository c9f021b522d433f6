// SPDX-License-Identifier: Apache-2.0
// A limit on a single part without an owner.
public class Stock {
  static class Bin { int count; }
  Bin bin;
  int max;
  public boolean valid() { return bin == null || bin.count <= max; }
  public class Filler { public void fill(Bin b) { if (b != null) b.count = max; } }
  public void top(Bin b) { if (b != null) b.count = max; }
  public void fillFrom(java.util.concurrent.atomic.AtomicReference<Bin> r) { if (r == null) return; Object o = r.get(); if (o instanceof Bin) ((Bin) o).count = max; }
}
