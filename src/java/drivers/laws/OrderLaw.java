package heapsumlaws;

/** An order is antisymmetric and transitive. */
@SuppressWarnings({"rawtypes", "unchecked"})
public final class OrderLaw {
  public static boolean natural(Comparable a, Comparable b, Comparable c) {
    int ab = a.compareTo(b);
    antisymmetry(ab, b.compareTo(a));
    return transitivity(ab, b.compareTo(c), a.compareTo(c));
  }

  public static boolean by(java.util.Comparator order, Object a, Object b, Object c) {
    int ab = order.compare(a, b);
    antisymmetry(ab, order.compare(b, a));
    return transitivity(ab, order.compare(b, c), order.compare(a, c));
  }

  private static void antisymmetry(int ab, int ba) {
    if (ab < 0 ? ba <= 0 : ab > 0 ? ba >= 0 : ba != 0)
      throw new BrokenLaw("first to second is %s, but second to first is %s", ab, ba).about("antisymmetric");
  }

  private static boolean transitivity(int ab, int bc, int ac) {
    boolean isBroken = ab == 0 && bc == 0 ? ac != 0 : ab <= 0 && bc <= 0 ? ac >= 0 : ab >= 0 && bc >= 0 && ac <= 0;
    if (isBroken)
      throw new BrokenLaw("first to second is %s and second to third is %s, but first to third is %s", ab, bc, ac).about("transitive");
    return true;
  }
}
