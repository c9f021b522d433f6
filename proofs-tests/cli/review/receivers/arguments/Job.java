// SPDX-License-Identifier: Apache-2.0
// A job that takes further jobs after a test of their parent.
public class Job {
  Job parent;
  Job child;
  int cost;
  int budget;
  public boolean valid() { return child == null || (child.parent == this && child.cost <= budget); }
  public void adopt(Job j) { if (j != null && j.parent == null && j.cost <= budget) { j.parent = this; child = j; } }
  public void adoptDear(Job j) { if (j != null && j.parent == null) { j.parent = this; child = j; } }
  public void charge(Job j, int to) { if (j != null && j.parent == this && to <= budget) j.cost = to; }
  public void overcharge(Job j, int to) { if (j != null && j.parent == this) j.cost = to; }
  public void chargeFree(Job j, int to) { if (j == null || j.parent != null) return; j.cost = to; }
  public void chargeStranger(Job j, int to) { if (j != null && j.parent != this && j.parent != j) j.cost = to; }
  public void chargeEither(Job j, boolean force) { if (j != null && j != child && j.child != j && (force || j.parent == null)) j.cost = 9; }
  public void chargeSecond(Job a, Job b) { if (a != null && b != null && a.parent == null && b != child && b != a.child && b != b.child) b.cost = 9; }
  public void chargeSelf(Job j) { if (j != null && j.parent == null && child != this && j.child != this) cost = 9; }
  public void chargeSwapped(Job j) { if (j != null && j.parent == null && j.child != this && child != this) { j = this; j.cost = 9; } }
  public void chargeAfter(Job j) { if (j == null || j == child || j == j.child) return; if (j.parent == null) j.cost = 0; j.cost = 9; }
  public void chargeFinally(Job j) { if (j == null || j == child || j == j.child) return; try { if (j.parent != null) throw new IllegalArgumentException(); } finally { j.cost = 9; } }
  public void chargeCaught(Job j) { if (j == null || j == child || j == j.child) return; try { requireFree(j); } catch (IllegalArgumentException e) { j.cost = 9; } }
  public void clearThenCharge(Job j) { if (j == null || j == child || j == j.child) return; j.parent = null; if (j.parent == null) j.cost = 9; }
  public void release(Job j) { if (j == null || j.parent != this) throw new IllegalArgumentException(); if (child == j) child = null; j.parent = null; }
  public void releaseOnly(Job j) { if (j != null && j.parent == this) j.parent = null; }
  public void handOver(Job j, Job to) { if (j != null && to != null && j.parent == this && j.cost <= to.budget) { child = null; j.parent = to; to.child = j; } }
  public void chargeByHelper(Job j, int to) { if (j != null) set(j, to); }
  public void joinIfFree(Job to) { if (to != null) to.adopt(this); }
  public static void price(Job j, int to) { if (j != null && j.parent == null) j.cost = to; }
  public void chargeByParent(int to) { if (parent != null && parent != this) parent.force(this, to); }
  private void force(Job j, int to) { if (j.parent == this) j.cost = to; }
  private void set(Job j, int to) { if (j.parent == this && to <= budget) j.cost = to; }
  private static void requireFree(Job j) { if (j.parent != null) throw new IllegalArgumentException(); }
}
