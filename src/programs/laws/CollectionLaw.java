package heapsumlaws;

/** The size, the iterator, contains, remove and the bulk removals of a collection agree. An instance is an iterator beside a list of what it should return. */
public final class CollectionLaw {
  private static final int MOST_ELEMENTS = 1000;

  private final java.util.Collection<?> all;
  private final java.util.List<Object> expected;
  private final java.util.Iterator<?> iterator;
  private int position, latest = -1;

  public CollectionLaw(java.util.Collection<?> all) {
    this.all = all;
    expected = elements(all, all.size());
    iterator = all instanceof java.util.List ? ((java.util.List<?>) all).listIterator() : all.iterator();
  }

  private static void expect(String what, Object actual, Object expected) {
    if (!java.util.Objects.deepEquals(expected, actual))
      throw new BrokenLaw("%s is %s, but the iterated elements make it %s", what, actual, expected);
  }

  /** An iterator may use one entry for all pairs. */
  private static Object fixed(Object element) {
    return element instanceof java.util.Map.Entry
        ? new java.util.AbstractMap.SimpleImmutableEntry<Object, Object>((java.util.Map.Entry<?, ?>) element) : element;
  }

  private static java.util.List<Object> elements(Iterable<?> all, int size) {
    java.util.List<Object> elements = new java.util.ArrayList<>();
    for (Object element : all) {
      if (elements.size() == MOST_ELEMENTS) throw new IllegalArgumentException("too many elements to compare");
      elements.add(fixed(element));
    }
    expect("size()", size, elements.size());
    return elements;
  }

  public static boolean size(Iterable<?> all, int size) {
    return !elements(all, size).isEmpty();
  }

  public static boolean check(java.util.Collection<?> all) {
    java.util.List<Object> elements = elements(all, all.size());
    expect("isEmpty()", all.isEmpty(), elements.isEmpty());
    for (int i = 0; i < elements.size(); i++) {
      Object element = elements.get(i);
      if (!all.contains(element)) throw new BrokenLaw("the iterator returns %s, but contains is false for it", element);
      if (all instanceof java.util.List) expect("an element by get", ((java.util.List<?>) all).get(i), element);
    }
    return true;
  }

  public static boolean checkMap(java.util.Map<?, ?> all) {
    expect("isEmpty()", all.isEmpty(), elements(all.keySet(), all.size()).isEmpty());
    for (Object element : elements(all.entrySet(), all.size())) {
      java.util.Map.Entry<?, ?> entry = (java.util.Map.Entry<?, ?>) element;
      if (!all.containsKey(entry.getKey())) throw new BrokenLaw("the iterator returns %s, but containsKey is false for it", entry);
      Object value = all.get(entry.getKey());
      if (!new LawState().and("", value).isLike(new LawState().and("", entry.getValue())))
        throw new BrokenLaw("the iterator returns %s, but get returns %s", entry, value);
    }
    return true;
  }

  /** Removes the element that the iterator returns at this position. A bag may remove all that are equal. */
  public static void removeElement(java.util.Collection<?> all, int position) {
    java.util.List<Object> before = elements(all, all.size());
    Object element = before.get(position);
    int hash = java.util.Objects.hashCode(element);  // the entry of a multiset changes when it is removed
    if (!all.remove(element)) throw new BrokenLaw("the iterator returns %s, but remove is false for it", element);
    java.util.List<Object> after = elements(all, all.size());
    if (after.size() >= before.size()) throw new BrokenLaw("remove(%s) turns %s into %s", element, before, after);
    if (hash == java.util.Objects.hashCode(element) && !after.contains(element) && all.contains(element))
      throw new BrokenLaw("after remove(%s) the iterator returns %s, but contains is still true", element, after);
  }

  /**
   * Calls removeAll, retainAll or removeIf, and the same on an ArrayList of the elements. The bits of `chosen` select elements.
   * The argument has all that equal them, so a bag that counts them and a set that compares identities agree with the list.
   */
  public static void removeMany(java.util.Collection<?> all, int way, int chosen) {
    java.util.List<Object> before = elements(all, all.size()), some = new java.util.ArrayList<>();
    if (!elements(all, all.size()).containsAll(before)) return;  // the iterator allocates elements that are never equal
    for (Object element : before)
      if ((chosen >> before.indexOf(element) & 1) != 0) some.add(element);
    String name = new String[] {"removeAll", "retainAll", "removeIf"}[Math.floorMod(way, 3)];
    java.util.List<Object> expected = new java.util.ArrayList<>(before);
    boolean changes = removeBy(name, expected, some), hasChanged = removeBy(name, all, some);
    java.util.List<Object> after = elements(all, all.size());
    boolean isAlike = all instanceof java.util.List ? after.equals(expected) : after.size() == expected.size() && after.containsAll(expected);
    if (!isAlike) throw new BrokenLaw("%s(%s) turns %s into %s, but an ArrayList into %s", name, some, before, after, expected);
    if (hasChanged != changes) throw new BrokenLaw("%s(%s) turns %s into %s, and returns %s", name, some, before, after, hasChanged);
  }

  private static boolean removeBy(String name, java.util.Collection<?> all, java.util.List<Object> some) {
    java.util.List<Object> argument = new java.util.ArrayList<>(some);
    if (name.equals("removeIf")) return all.removeIf(argument::contains);
    return name.equals("removeAll") ? all.removeAll(argument) : all.retainAll(argument);
  }

  /** Only a list has to keep its order. */
  public void next() {
    expect("hasNext()", iterator.hasNext(), position < expected.size());
    if (position == expected.size()) return;
    Object element = fixed(iterator.next());
    for (int i = position; i < expected.size() && !(all instanceof java.util.List); i++)
      if (java.util.Objects.equals(expected.get(i), element)) java.util.Collections.swap(expected, position, i);
    latest = position++;
    expect("next()", element, expected.get(latest));
  }

  public void previous() {
    java.util.ListIterator<?> both = (java.util.ListIterator<?>) iterator;
    expect("nextIndex()", both.nextIndex(), position);
    expect("hasPrevious()", both.hasPrevious(), position > 0);
    if (position == 0) return;
    latest = --position;
    expect("previous()", both.previous(), expected.get(latest));
  }

  public void remove() {
    if (latest < 0) return;
    iterator.remove();
    expected.remove(latest);
    position = latest;
    latest = -1;
  }

  /** Iterates over the rest. */
  public void finish() {
    for (int left = expected.size() - position; left >= 0; left--) next();
    java.util.List<Object> elements = elements(all, all.size());
    if (elements.size() != expected.size() || !elements.containsAll(expected))
      throw new BrokenLaw("the iterator leaves %s instead of %s", elements, expected);
  }
}
