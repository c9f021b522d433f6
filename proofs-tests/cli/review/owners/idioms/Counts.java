// SPDX-License-Identifier: Apache-2.0
// Sound methods that read another object of the class, or use a temporary one.
import java.util.Arrays;

public class Counts {
  public class Reader {
    private Reader() {}

    int get() { return data[0]; }
  }

  private int[] data = {0};
  private int version;

  boolean valid() { return data != null && data.length == 1 && data[0] >= 0 && version >= 0; }

  private Counts copy() { Counts c = new Counts(); c.data[0] = data[0]; return c; }

  public void load(int[] a) { if (a != null && a.length > 0 && a[0] >= 0) System.arraycopy(a, 0, data, 0, 1); }
  public void set(Counts o) { if (o != null) System.arraycopy(o.data, 0, data, 0, 1); }
  public int viaReader() { return copy().new Reader().get(); }
  public void swap(Counts o) { if (o != null) { int[] t = data; data = o.data; o.data = t; } }

  public int[] snapshotOf(Object o) {
    int[] a = o instanceof Counts ? ((Counts) o).data : null;
    return a == null ? null : Arrays.copyOf(a, 1);
  }

  public static Counts firstOf(Counts[] all) {
    Counts c = new Counts();
    if (all == null || all.length == 0 || all[0] == null || !all[0].valid()) return c;
    System.arraycopy(all[0].data, 0, c.data, 0, 1);
    return c;
  }
}
