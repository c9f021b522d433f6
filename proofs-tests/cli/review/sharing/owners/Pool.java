// SPDX-License-Identifier: Apache-2.0
// A pool whose tickets are inner objects with an owner field.
public class Pool {
  public class Ticket { Pool owner; void refund() { used--; } boolean from(Pool p) { return Pool.this == p; } }
  private Ticket last;
  private int used;
  boolean valid() { return used >= 0 && (last == null || last.owner == this); }
  public Ticket issue() { return new Ticket(); }
  public void use() { if (used < 9) used++; }
  public void adopt(Ticket t) { if (t != null && t.owner == null) { t.owner = this; last = t; } }
  public void redeem(Ticket t) { if (t != null && t.owner == null && used > 0) t.refund(); }
  public void redeemOwn(Ticket t) { if (t != null && t.owner == this && used > 0) t.refund(); }
  public void redeemLast() { if (last != null && used > 0) last.refund(); }
  public void redeemAny(Ticket t) { if (t != null && used > 0) t.refund(); }
}
