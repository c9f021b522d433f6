// SPDX-License-Identifier: Apache-2.0
// A pool with leases of an inner class, which reach their own pool.
public class Pool {
  public class Lease {
    private void giveBack() { used--; }
    public int poolUse() { return used; }
  }

  private int used;

  boolean valid() { return used >= 0; }

  public Lease lease() { if (used < 100) used++; return new Lease(); }

  // The test is of this pool, and the lease may be of another.
  public void release(Lease lease) { if (lease != null && used > 0) lease.giveBack(); }

  // The new pool has a negative count.
  public Lease ofSmallerPool() { Pool p = new Pool(); p.used = used - 1; return p.new Lease(); }
}
