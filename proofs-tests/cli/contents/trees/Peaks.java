// A skew heap whose greatest number is at the top. It needs --assume-tree.
public class Peaks {
  private static final class Peak {
    int height;
    Peak near;
    Peak far;
  }

  private Peak summit;

  boolean repOK() {
    return falls(summit);
  }

  private static boolean falls(Peak at) {
    return at == null
        || (at.near == null || at.near.height <= at.height)
            && (at.far == null || at.far.height <= at.height)
            && falls(at.near)
            && falls(at.far);
  }

  private static Peak melded(Peak a, Peak b) {
    if (a == null) return b;
    if (b == null) return a;
    Peak upper = a.height >= b.height ? a : b;
    Peak lower = a.height >= b.height ? b : a;
    Peak rest = melded(upper.far, lower);
    upper.far = upper.near;
    upper.near = rest;
    return upper;
  }

  public void offer(int height) {
    Peak one = new Peak();
    one.height = height;
    summit = melded(summit, one);
  }

  public Integer poll() {
    if (summit == null) return null;
    int taken = summit.height;
    summit = melded(summit.near, summit.far);
    return taken;
  }

  public Integer peek() {
    return summit == null ? null : Integer.valueOf(summit.height);
  }
}
