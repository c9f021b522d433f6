// SPDX-License-Identifier: Apache-2.0
// A locker that tests the owner of a parcel within several kinds of control flow.
public class Locker {
  public static final class Parcel { private Locker locker; private int weight; }
  private Parcel parcel;
  private int refused;
  public boolean valid() { return parcel == null || (parcel.locker == this && parcel.weight >= 0); }
  public Parcel deposit() { Parcel p = new Parcel(); p.locker = this; parcel = p; return p; }
  public void inCatch(Parcel p) {
    if (p == null) return;
    try {
      if (p.locker != this) throw new IllegalArgumentException();
      p.weight = 0;
    } catch (IllegalArgumentException e) { p.weight = -1; }
  }
  public void inFinally(Parcel p) {
    if (p == null) return;
    try {
      if (p.locker != this) throw new IllegalArgumentException();
      parcel = null;
    } finally { p.locker = null; }
  }
  public void counted(Parcel p) {
    if (p == null) return;
    try {
      if (p.locker != this) throw new IllegalArgumentException();
      p.weight = 0;
    } catch (IllegalArgumentException e) { refused++; }
  }
  public void inSwitch(Parcel p, int action) {
    if (p == null) return;
    switch (action) {
      case 0: if (p.locker != this) return;
      case 1: if (p == parcel) parcel = null; p.locker = null; break;
      default: break;
    }
  }
  public void forced(Parcel p, boolean force) {
    if (p == null || (!force && p.locker != this)) return;
    if (p == parcel) parcel = null;
    p.locker = null;
  }
  public void oneOfTwo(Parcel a, Parcel b) {
    if (a == null || b == null || a.locker != this) return;
    if (b != parcel) b.weight = -1;
  }
  public void both(Parcel a, Parcel b) {
    if (a == null || b == null || a.locker != this || b.locker != this) return;
    a.weight = 1; b.weight = 2;
  }
  public void chosen(Parcel a, Parcel b) {
    if (a == null || b == null) return;
    Parcel p = a.locker == this ? a : b;
    if (p == parcel) parcel = null;
    p.locker = null;
  }
  public void inverted(Parcel p) { if (p != null && !(p.locker == this)) p.weight = -1; }
  public void mirrored(Parcel p) { if (p != null && this == p.locker) p.weight = 3; }
  public void retried(Parcel p) {
    if (p == null) return;
    for (int i = 0; i < 2; i++) {
      if (i == 0 && p.locker != this) continue;
      if (p == parcel) parcel = null;
      p.locker = null;
    }
  }
  public void logged(Parcel p) {
    if (p == null) return;
    if (p.locker != this) refused++;
    if (p == parcel) parcel = null;
    p.locker = null;
  }
  public void deferred(Parcel p) {
    if (p == null || p.locker == this) return;
    Runnable drop = () -> p.locker = null;
    drop.run();
  }
  public void locked(Parcel p) {
    if (p == null) return;
    synchronized (this) { if (p.locker == this) p.weight = 0; }
  }
}
