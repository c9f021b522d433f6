package heapsumlaws;

/**
 * The ways in which a collection may differ from the JDK's: those that its interface allows, and those that classes choose on
 * purpose. An excuse ends one run only, so a fault that looks deliberate on some values is still found on others.
 */
@SuppressWarnings("unchecked")
public final class Deviations {
  /** The orders in which a queue may return its elements. */
  private enum Order { OLDEST, NEWEST, LEAST, GREATEST }

  /** A call, and the reference's contents before it. A call on an iterator or entry has none. */
  static final class Call {
    /** The subject is the method to blame. */
    String path, name, subject;
    java.lang.reflect.Method method;
    Object[] arguments;
    java.util.List<Object> before;
    /** The call as the class got it. */
    String shownName;
    Object[] shownArguments;

    String text() {
      String all = BrokenLaw.textOf(shownArguments);
      return shownName + "(" + all.substring(1, all.length() - 1) + ")";
    }

    boolean inserts() { return name.matches("(add|offer|put|push|set|replace).*"); }
    boolean hasIndex() { return arguments.length > 0 && method.getParameterTypes()[0] == int.class; }
  }

  final boolean isOrdered;
  private final Class<?> type;
  private final Object all;
  /** The elements, keys and values of the run, and the hash codes that they first had. */
  private final java.util.List<Object> values = new java.util.ArrayList<>();
  private final java.util.List<Integer> hashes = new java.util.ArrayList<>();
  private final java.util.List<Object> initial;
  /** Those that fit all heads so far; null if the order cannot be known. */
  private java.util.Set<Order> orders;
  private boolean hasInserted;

  Deviations(Class<?> type, Object all, java.util.List<Object> contents) {
    this.type = type;
    this.all = all;
    initial = contents;
    isOrdered = type != java.util.Collection.class && type != java.util.Queue.class && type != java.util.Set.class && type != java.util.Map.class;
    if (type == java.util.Queue.class && contents.isEmpty()) orders = new java.util.HashSet<>(java.util.Arrays.asList(Order.values()));
    for (Object element : contents) note(element);
  }

  private void note(Object value) {
    if (value instanceof java.util.Map.Entry) {
      note(((java.util.Map.Entry<?, ?>) value).getKey());
      note(((java.util.Map.Entry<?, ?>) value).getValue());
    } else {
      values.add(value);
      hashes.add(java.util.Objects.hashCode(value));
    }
  }

  Call begin(String path, java.lang.reflect.Method method, Object[] arguments, java.util.List<Object> before) {
    Call call = new Call();
    call.path = path;
    call.name = call.shownName = call.subject = method.getName();
    call.method = method;
    call.arguments = call.shownArguments = arguments;
    call.before = before;
    Class<?>[] parameters = method.getParameterTypes();
    for (int i = 0; i < arguments.length && !call.name.equals("equals"); i++)
      if (parameters[i] == Object.class) note(arguments[i]);
      else if (parameters[i] == java.util.Collection.class || parameters[i] == java.util.Map.class)
        for (Object element : CollectionLaw.contents(arguments[i])) note(element);
    if (orders != null && before != null && hasDuplicates(before)) orders = null;  // any of them may be the one that goes
    hasInserted |= before == null && arguments.length > 0;
    return call;
  }

  /** Returns what is left of the first list if each element of the second takes one equal element. */
  private static java.util.List<Object> without(java.util.List<Object> from, java.util.List<Object> some) {
    java.util.List<Object> rest = new java.util.ArrayList<>(from);
    for (Object element : some) rest.remove(element);
    return rest;
  }

  private static boolean hasDuplicates(java.util.Collection<Object> elements) {
    return new java.util.HashSet<>(elements).size() < elements.size();
  }

  boolean areAlike(java.util.List<Object> left, java.util.List<Object> right) {
    return left.equals(right) || !isOrdered && left.size() == right.size() && without(left, right).isEmpty();
  }

  /** The interfaces demand this exception. */
  static boolean isRequired(Object thrown) {
    return thrown instanceof IndexOutOfBoundsException || thrown instanceof java.util.NoSuchElementException || thrown instanceof IllegalStateException;
  }

  /** An operation is optional, and may refuse a null, a type or a value, or find no room. */
  static boolean isRefusal(Call call, Object outcome) {
    if (outcome instanceof IllegalStateException) return call.before != null || !call.name.equals("remove");
    return outcome instanceof RuntimeException && !isRequired(outcome) && !(outcome instanceof java.util.ConcurrentModificationException);
  }

  /** The call returns the head of a queue that has elements and chooses its own order. */
  boolean isOfHead(Call call) {
    return type == java.util.Queue.class && call.path.isEmpty() && call.arguments.length == 0 && !call.before.isEmpty()
        && java.util.Arrays.asList("poll", "peek", "element", "remove").contains(call.name);
  }

  /** Makes such a call on the reference. It returns the head that `peek` has shown, if some order explains it. */
  Object headOf(java.util.Queue<Object> reference, Call call, Object shown) {
    java.util.List<Object> queued = call.before;
    for (Object element : queued) if (!(element instanceof Integer)) orders = null;
    Object head = queued.contains(shown) ? shown : queued.get(0);
    if (orders != null) {
      java.util.List<Object> heads = java.util.Arrays.asList(queued.get(0), queued.get(queued.size() - 1),
          java.util.Collections.min(queued, null), java.util.Collections.max(queued, null));
      Order likeliest = java.util.Collections.min(orders);
      for (Order order : Order.values()) if (!heads.get(order.ordinal()).equals(shown)) orders.remove(order);
      if (orders.isEmpty()) {
        head = heads.get(likeliest.ordinal());
        call.subject = "poll";
        orders = null;
      }
    }
    if (call.name.equals("poll") || call.name.equals("remove")) reference.remove(head);
    return head;
  }

  /** The call has this outcome and leaves `left`, where the reference leaves `right`. */
  boolean excuse(Call call, Object outcome, java.util.List<Object> left, java.util.List<Object> right) {
    if (excuseValues(call)) return true;
    if (call.before == null) return hasInserted && isPolicy(initial, left, right);
    if (call.path.contains("values") && hasDuplicates(call.before) && !areAlike(left, right)) return true;  // any of their keys may go
    if (counts(call, right) || suppliesValues(call, outcome, left)) return true;
    return call.inserts() && !isSilentLoss(call, outcome, left)
        && (isPolicy(call.before, left, right) || !call.hasIndex() && sorts(left, right));
  }

  boolean excuseWalk(String path, java.util.List<Object> left, java.util.List<Object> right) {
    if (hasOwnEquality(path) || hasInserted && isPolicy(initial, left, right)) return true;
    // This fault is the JDK's: once hasNext is false, the iterator of a WeakHashMap removes the key null in place of the last one.
    if (all instanceof java.util.WeakHashMap) return true;
    return path.contains("values") && left.size() == right.size() && hasDuplicates(values);
  }

  boolean excuseValues(Call call) {
    return hasOwnEquality(call.path + call.name);
  }

  /** The class may tell the values of this run apart by something else than `equals`, or they have changed. */
  private boolean hasOwnEquality(String calls) {
    boolean isByIdentity = false;
    for (Class<?> c = all.getClass(); c != null; c = c.getSuperclass()) isByIdentity |= c.getName().matches(".*(Identity|Reference)[^.]*");
    if (isByIdentity && calls.matches(".*(hashCode|equals|entrySet).*")) return true;
    for (int i = 0; i < values.size(); i++) {
      Object a = values.get(i);
      if (java.util.Objects.hashCode(a) != hashes.get(i) || plain(a).matches("nan|-0\\.0")) return true;
      for (Object b : values.subList(0, i + 1)) {
        boolean areEqual = java.util.Objects.equals(a, b);
        if (areEqual ? isByIdentity && a != b : !plain(a).isEmpty() && plain(a).equals(plain(b))) return true;
        if (!comparesAsEquals(a, b, areEqual)) return true;
      }
    }
    return false;
  }

  /** Returns a number or string as a class may normalize it, and the empty string for other values. */
  private static String plain(Object value) {
    boolean isText = value instanceof CharSequence || value instanceof java.lang.Number || value instanceof java.lang.Character;
    return isText ? value.toString().trim().toLowerCase(java.util.Locale.ROOT) : "";
  }

  private boolean comparesAsEquals(Object a, Object b, boolean areEqual) {
    java.util.Comparator<Object> order = null;
    if (all instanceof java.util.SortedSet) order = ((java.util.SortedSet<Object>) all).comparator();
    if (all instanceof java.util.SortedMap) order = ((java.util.SortedMap<Object, ?>) all).comparator();
    try {
      return order == null || (order.compare(a, b) == 0) == areEqual && Integer.signum(order.compare(a, b)) == -Integer.signum(order.compare(b, a));
    } catch (ClassCastException | NullPointerException e) {
      return true;  // one of them is not a key
    }
  }

  /** A bag counts the equal elements of an argument, and may add or remove them together. */
  private boolean counts(Call call, java.util.List<Object> right) {
    if (type != java.util.Collection.class) return false;
    if (call.name.matches("add|addAll|remove")) return hasDuplicates(call.before) || hasDuplicates(right);
    if (!call.name.endsWith("All")) return false;
    java.util.Collection<?> given = (java.util.Collection<?>) call.arguments[0];
    for (Object element : call.before)
      if (given.contains(element) && java.util.Collections.frequency(given, element) != java.util.Collections.frequency(call.before, element)) return true;
    return false;
  }

  /** A list grows up to an index, or a map has a default value or creates one. */
  private boolean suppliesValues(Call call, Object outcome, java.util.List<Object> left) {
    if (call.hasIndex()) return (Integer) call.arguments[0] >= call.before.size() + (call.name.startsWith("add") ? 1 : 0) && left.size() > (Integer) call.arguments[0];
    if (!(all instanceof java.util.Map) || call.arguments.length == 0 || outcome == null || outcome instanceof RuntimeException) return false;
    java.util.Map<Object, ?> map = (java.util.Map<Object, ?>) all;
    for (Object key : new java.util.ArrayList<>(values))
      try {
        if (!map.containsKey(key) && map.get(key) != null) return true;
      } catch (RuntimeException e) {
        continue;  // it is not a key
      }
    return call.name.startsWith("get") && left.size() > call.before.size();
  }

  private boolean isSilentLoss(Call call, Object outcome, java.util.List<Object> left) {
    return Boolean.TRUE.equals(outcome) && call.name.equals("add") && !left.isEmpty() && left.equals(call.before)
        && !left.contains(call.arguments[0]) && (type == java.util.List.class || type == java.util.Set.class);
  }

  /** An insertion declines a new element, evicts an old one for it, or stores something else in its place. */
  private boolean isPolicy(java.util.List<Object> before, java.util.List<Object> left, java.util.List<Object> right) {
    java.util.List<Object> lost = without(right, left), extra = without(left, right);
    if (lost.isEmpty() || left.size() < before.size() - 1) return false;
    if (extra.isEmpty()) return true;
    if (extra.size() > lost.size() || extra.contains(null)) return false;
    if (all instanceof java.util.Map) return without(extra, before).size() == extra.size();
    return without(lost, without(right, before)).isEmpty();
  }

  private static boolean sorts(java.util.List<Object> left, java.util.List<Object> right) {
    if (left.equals(right) || right.contains(null) || right.isEmpty() || !(right.get(0) instanceof Comparable)) return false;
    java.util.List<Object> sorted = new java.util.ArrayList<>(right);
    sorted.sort(null);
    if (left.equals(sorted)) return true;
    java.util.Collections.reverse(sorted);
    return left.equals(sorted);
  }
}
