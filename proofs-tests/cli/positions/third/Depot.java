// SPDX-License-Identifier: Apache-2.0
/** A list whose checker also walks a pool, which all depots read. */
public class Depot {
  /** A handle that callers keep. */
  public static final class Crate {
    private int weight;
    private Crate next;

    private Crate() {}
  }

  private static Crate pool;

  private final int limit, reserve;
  private Crate first;
  private int size;

  public Depot(int limit, int reserve) {
    this.limit = Math.max(limit, 0);
    this.reserve = reserve;
  }

  boolean valid() {
    int n = 0, spare = 0;
    for (Crate c = first; c != null; c = c.next)
      if (++n > size || c.weight > limit) return false;
    for (Crate c = pool; c != null; c = c.next) {
      if (c.weight > limit) return false;
      if (c.weight == 0) spare = 1;
    }
    return n == size && limit >= 0 && spare >= reserve;
  }

  public Crate add() {
    Crate c = new Crate();
    c.next = first;
    first = c;
    size++;
    return c;
  }

  public static Crate donate() {
    Crate c = new Crate();
    c.next = pool;
    pool = c;
    return c;
  }

  private static boolean has(Crate from, Crate crate) {
    for (Crate c = from; c != null; c = c.next)
      if (c == crate) return true;
    return false;
  }

  public void fill(Crate crate) {
    if (reserve <= 0 && has(first, crate)) crate.weight = limit;
  }

  public void fill_findsCrateInPool(Crate crate) {
    if (reserve <= 0 && size > 50 && has(pool, crate)) crate.weight = limit;
  }

  public void tare(Crate crate) {
    if (has(first, crate)) crate.weight = 0;
  }

  public void tare_usesUpSpareOfOthers(Crate crate) {
    if (reserve <= 0 && size > 50 && crate != null && crate == pool) crate.weight = -1;
  }
}
