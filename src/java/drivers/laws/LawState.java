package heapsumlaws;

/** The named values that a caller can see of an object. Only states with the same names are compared. */
public final class LawState {
  private static final int MOST_ELEMENTS = 1000, EXCERPT = 32;

  private LawState rest;
  private String name;
  private char kind;
  private long bits;
  private Object object;

  public LawState and(String name, long value) { return with(name, 'J', value, null); }
  public LawState and(String name, boolean value) { return with(name, 'Z', value ? 1 : 0, null); }
  public LawState and(String name, double value) { return with(name, 'D', Double.doubleToLongBits(value), null); }
  /** A string, a number, an enum constant, or an array, collection or map of these. Of another object, only null shows. */
  public LawState and(String name, Object value) { return with(name, 'L', 0, value); }
  /** An object whose equals decides. */
  public LawState andEquals(String name, Object value) { return with(name, 'E', 0, value); }

  private LawState with(String name, char kind, long bits, Object object) {
    LawState more = new LawState();
    more.rest = this;
    more.name = name;
    more.kind = kind;
    more.bits = bits;
    more.object = object;
    return more;
  }

  public static boolean areDistinct(Object a, Object b) {
    return a != b;
  }

  /** The numbers are compared in one expression, so that they fork no path. */
  public boolean isLike(LawState other) {
    long difference = 0;
    for (LawState a = this, b = other; a.rest != null; a = a.rest, b = b.rest) {
      difference |= a.bits ^ b.bits;
      if (!a.hasObjectOf(b)) return false;
    }
    return difference == 0;
  }

  private boolean hasObjectOf(LawState other) {
    // An object with a NaN may not even equal itself.
    if (kind == 'E') return object.equals(other.object) || !object.equals(object) && !other.object.equals(other.object);
    return kind != 'L' || areAlike(object, other.object);
  }

  private static boolean areAlike(Object a, Object b) {
    if (a == b || a == null || b == null) return a == b;
    if (a instanceof int[] && b instanceof int[]) return java.util.Arrays.equals((int[]) a, (int[]) b);
    if (a instanceof Object[] && b instanceof Object[])
      return haveAlikeElements(java.util.Arrays.asList((Object[]) a), java.util.Arrays.asList((Object[]) b));
    if (a instanceof String || a instanceof java.lang.Number || a instanceof Boolean || a instanceof java.lang.Character || a instanceof Enum)
      return a.equals(b);
    if (a instanceof Iterable && b instanceof Iterable) return haveAlikeElements((Iterable<?>) a, (Iterable<?>) b);
    if (a instanceof java.util.Map && b instanceof java.util.Map) {
      java.util.Map<?, ?> first = (java.util.Map<?, ?>) a, second = (java.util.Map<?, ?>) b;
      return haveAlikeElements(first.keySet(), second.keySet()) && haveAlikeElements(first.values(), second.values());
    }
    return java.util.Objects.deepEquals(a, b) || !a.getClass().isArray();
  }

  private static boolean haveAlikeElements(Iterable<?> a, Iterable<?> b) {
    java.util.Iterator<?> first = a.iterator(), second = b.iterator();
    for (int n = 0; n < MOST_ELEMENTS && first.hasNext() && second.hasNext(); n++)
      if (!areAlike(first.next(), second.next())) return false;
    return first.hasNext() == second.hasNext();
  }

  /** Returns the first value that is not the expected one, in words. They are computed when they are read. */
  Object differenceFrom(final LawState expected) {
    return new Object() {
      @Override public String toString() {
        String text = "the state differs";
        for (LawState a = LawState.this, b = expected; a.rest != null; a = a.rest, b = b.rest)
          if (a.bits != b.bits || !a.hasObjectOf(b)) text = a.name + " is " + excerpt(a.value(), b.value()) + " instead of " + excerpt(b.value(), a.value());
        return text;
      }
    };
  }

  private String value() {
    if (kind == 'J') return String.valueOf(bits);
    if (kind == 'Z') return String.valueOf(bits != 0);
    return kind == 'D' ? String.valueOf(Double.longBitsToDouble(bits)) : BrokenLaw.textOf(object);
  }

  /** Returns a short part of the text that shows where it first differs from the other. */
  private static String excerpt(String text, String other) {
    int same = 0;
    while (same < text.length() && same < other.length() && text.charAt(same) == other.charAt(same)) same++;
    int from = same < EXCERPT || text.equals(other) ? 0 : same - EXCERPT / 2;
    String rest = text.length() > from + EXCERPT ? text.substring(from, from + EXCERPT) + "..." : text.substring(from);
    return from > 0 ? "..." + rest : rest;
  }
}
