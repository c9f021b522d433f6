// SPDX-License-Identifier: Apache-2.0
// A limit in a static chain of tiers, which the invariant walks.
public class Order {
  static class Tier { int max; Tier next; Tier(int max, Tier next) { this.max = max; this.next = next; } }
  static final Tier TIERS = new Tier(10, null);
  int count;
  public boolean valid() { for (Tier t = TIERS; t != null; t = t.next) if (count > t.max) return false; return true; }
  public void tighten() { TIERS.max = count; }
  public void addTier() { TIERS.next = new Tier(count, null); }
  public void less() { if (count > 0) count--; }
}
