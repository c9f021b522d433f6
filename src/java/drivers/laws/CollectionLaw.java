package heapsumlaws;

/** The size, the iterator and the lookups of a collection agree. This holds after any calls, also those that no JDK class has. */
public final class CollectionLaw {
  private static final int MOST_ELEMENTS = 1000;

  private static void expect(String method, Object actual, Object expected) {
    if (!java.util.Objects.deepEquals(expected, actual))
      throw new BrokenLaw("%s() is %s, but the iterated elements make it %s", method, actual, expected).about(method);
  }

  /** An iterator may use one entry for all pairs. */
  static Object fixed(Object element) {
    return element instanceof java.util.Map.Entry
        ? new java.util.AbstractMap.SimpleImmutableEntry<Object, Object>((java.util.Map.Entry<?, ?>) element) : element;
  }

  private static java.util.List<Object> elements(Iterable<?> all, int size) {
    java.util.List<Object> elements = new java.util.ArrayList<>();
    for (Object element : all) {
      if (elements.size() == MOST_ELEMENTS) throw new IllegalArgumentException("too many elements to compare");
      elements.add(fixed(element));
    }
    expect("size", size, elements.size());
    return elements;
  }

  /** Returns the elements of a collection, or the entries of a map. */
  static java.util.List<Object> contents(Object all) {
    if (all instanceof java.util.Collection) return elements((java.util.Collection<?>) all, ((java.util.Collection<?>) all).size());
    return elements(((java.util.Map<?, ?>) all).entrySet(), ((java.util.Map<?, ?>) all).size());
  }

  public static boolean size(Iterable<?> all, int size) {
    return !elements(all, size).isEmpty();
  }

  public static boolean check(java.util.Collection<?> all) {
    java.util.List<Object> elements = elements(all, all.size());
    expect("isEmpty", all.isEmpty(), elements.isEmpty());
    for (int i = 0; i < elements.size(); i++) {
      Object element = elements.get(i);
      if (!all.contains(element)) throw new BrokenLaw("the iterator returns %s, but contains is false for it", element).about("contains");
      if (all instanceof java.util.List) expect("get", ((java.util.List<?>) all).get(i), element);
    }
    return true;
  }

  public static boolean checkMap(java.util.Map<?, ?> all) {
    expect("isEmpty", all.isEmpty(), elements(all.keySet(), all.size()).isEmpty());
    for (Object element : elements(all.entrySet(), all.size())) {
      java.util.Map.Entry<?, ?> entry = (java.util.Map.Entry<?, ?>) element;
      if (!all.containsKey(entry.getKey()))
        throw new BrokenLaw("the iterator returns %s, but containsKey is false for it", entry).about("containsKey");
      Object value = all.get(entry.getKey());
      if (!new LawState().and("", value).isLike(new LawState().and("", entry.getValue())))
        throw new BrokenLaw("the iterator returns %s, but get returns %s", entry, value).about("get");
    }
    return true;
  }
}
