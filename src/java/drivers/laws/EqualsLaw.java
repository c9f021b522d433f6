package heapsumlaws;

/** The laws of equals. Each returns whether two distinct objects were equal. */
public final class EqualsLaw {
  public static boolean hashes(Object a, Object b) {
    if (a == b || !a.equals(b)) return false;
    int first = a.hashCode(), second = b.hashCode();
    if (first != second) throw new BrokenLaw("they are equal, but hashCode() returns %s and %s", first, second);
    return true;
  }

  public static boolean symmetry(Object a, Object b) {
    if (a == b || !a.equals(b)) return false;
    if (!b.equals(a)) throw new BrokenLaw("first.equals(second) is true, but second.equals(first) is false");
    return true;
  }
}
