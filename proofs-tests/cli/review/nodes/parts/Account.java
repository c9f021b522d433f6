// SPDX-License-Identifier: Apache-2.0
// An account with parts, which may reach other accounts.
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

public class Account {
  static class Stats { int count; }

  private int balance;
  private final Stats stats = new Stats();
  private final int[] slots = new int[1];
  private Account peer;

  boolean valid() {
    return balance >= 0 && stats != null && stats.count >= 0 && slots != null && slots.length == 1 && slots[0] >= 0;
  }

  private Stats stats() { return stats; }

  public void set(int v) { if (v >= 0) { balance = v; stats.count = v; slots[0] = v; } }

  public void link(Account a) { peer = a; }

  public void byGetter() { if (peer != null) peer.stats().count--; }

  public void fill() { if (peer != null) Arrays.fill(peer.slots, -1); }

  public void copy() { if (peer != null) System.arraycopy(new int[] {-1}, 0, peer.slots, 0, 1); }

  public void supplied(Supplier<Account> s) { Account a = s == null ? null : s.get(); if (a != null) a.balance--; }

  public void listed(List<Account> l) { if (l != null) for (Account a : l) if (a != null) a.balance--; }

  public void optional() { Optional.ofNullable(peer).ifPresent(a -> a.balance--); }

  public void lambda() { Account p = peer; Runnable r = () -> p.balance--; if (p != null) r.run(); }

  public void cast(Object o) { if (o instanceof Account) ((Account) o).stats.count--; }

  public void either(boolean b) { Stats s = b && peer != null ? peer.stats : new Stats(); s.count--; }

  public int peek() { return peer == null ? 0 : peer.balance; }

  public void wipe() { Arrays.fill(slots, 0); }

  public void swap(Account a) { if (a != null) { int b = a.balance; a.balance = balance; balance = b; } }

  public int[] snapshot() { int[] c = new int[1]; c[0] = slots[0]; return c; }
}
