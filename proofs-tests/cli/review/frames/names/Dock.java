// SPDX-License-Identifier: Apache-2.0
// A berth that knows its dock and inherits its depth.
public class Dock {
  static class Place { int depth; }
  static class Berth extends Place { Dock dock; }
  Berth berth;
  int limit;
  public boolean valid() { return berth == null || (berth.dock == this && berth.depth <= limit); }
  private void dig(Place p) { p.depth = limit; }
  public void digOwn(Berth b) { if (b != null && b.dock == this) dig(b); }
  public void digAny(Berth b) { if (b != null) dig(b); }
}
