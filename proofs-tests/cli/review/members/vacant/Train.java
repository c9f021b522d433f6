// SPDX-License-Identifier: Apache-2.0
// A train with a header wagon, which has no owner.
public class Train {
  public static final class Wagon { private Train train; private Wagon next; private Wagon prev; public Wagon ahead() { return prev; } }
  private final Wagon engine = new Wagon();
  public boolean valid() {
    if (engine == null || engine.prev != null) return false;
    Wagon w = engine.next;
    return w == null || (w.train == this && w.prev == engine && w.next == null);
  }
  public void couple(Wagon w) {
    if (w == null || w == engine || w.train != null) return;
    w.train = this; w.prev = engine; w.next = null; engine.next = w;
  }
  public void coupleAny(Wagon w) {
    if (w == null || w.train != null) return;
    w.train = this; w.prev = engine; w.next = null; engine.next = w;
  }
}
