package heapsumlaws;

/**
 * A collection behaves like the JDK's. A proxy makes each call on the collection and on a reference of the JDK that began with
 * the same elements, and compares the results and the contents. The views, iterators and entries that it returns are such proxies.
 * A run that leaves the law ends with an IllegalArgumentException.
 */
@SuppressWarnings("unchecked")
public final class ReferenceLaw implements java.lang.reflect.InvocationHandler {
  private final Object actual, expected;
  /** The proxies of the whole collection, and of the view that an iterator or entry belongs to. Each may be this one. */
  private final ReferenceLaw whole, view;
  /** The calls that returned this object, such as "keySet().", and the name of the first. */
  private final String path, origin;
  private final Deviations deviations;
  /** The latest iterator. The contents are compared only after it, since a collection may have one iterator for all loops. */
  private ReferenceLaw walk;

  private ReferenceLaw(Class<?> type, Object all) {
    java.util.List<Object> contents = CollectionLaw.contents(all);
    actual = all;
    expected = reference(type, all, contents);
    whole = view = this;
    path = origin = "";
    deviations = new Deviations(type, all, contents);
    // The iterator allocates elements that are never equal, or the class tells equal ones apart.
    if (!hasExpectedContents()) throw leave();
  }

  private ReferenceLaw(Object reference, Deviations deviations) {
    actual = expected = reference;
    whole = view = this;
    path = origin = "";
    this.deviations = deviations;
  }

  private ReferenceLaw(ReferenceLaw parent, String call, Object actual, Object expected) {
    this.actual = actual;
    this.expected = expected;
    whole = parent.whole;
    view = expected instanceof java.util.Collection || expected instanceof java.util.Map ? this : parent.view;
    path = parent.path + call + ".";
    origin = parent.origin.isEmpty() ? call.substring(0, call.indexOf('(')) : parent.origin;
    deviations = parent.deviations;
    if (view != this) whole.walk = this;
  }

  private static Object reference(Class<?> type, Object all, java.util.List<Object> contents) {
    if (java.util.Map.class.isAssignableFrom(type)) {
      java.util.Map<Object, Object> map = type == java.util.Map.class
          ? new java.util.LinkedHashMap<>() : new java.util.TreeMap<>(((java.util.SortedMap<Object, ?>) all).comparator());
      for (Object entry : contents) map.put(((java.util.Map.Entry<?, ?>) entry).getKey(), ((java.util.Map.Entry<?, ?>) entry).getValue());
      return map;
    }
    java.util.Collection<Object> elements = new java.util.LinkedList<>();
    if (type == java.util.List.class) elements = new java.util.ArrayList<>();
    if (type == java.util.Set.class) elements = new java.util.LinkedHashSet<>();
    if (java.util.SortedSet.class.isAssignableFrom(type)) elements = new java.util.TreeSet<>(((java.util.SortedSet<Object>) all).comparator());
    elements.addAll(contents);
    return elements;
  }

  /** Returns an object of this interface that stands for the collection and its reference. */
  public static <T> T beside(Class<T> type, T all) {
    return type.cast(new ReferenceLaw(type, all).proxy(type));
  }

  /** Compares a call that has had this result, on a class that shows its contents only by further calls. */
  static void follow(Object reference, Deviations deviations, Deviations.Call call, Object result) throws IllegalAccessException {
    new ReferenceLaw(reference, deviations).follow(call, result, null);
  }

  public static java.util.function.Predicate<Object> among(java.util.Collection<?> elements) {
    return new java.util.function.Predicate<Object>() {
      @Override public boolean test(Object element) { return elements.contains(element); }
      @Override public String toString() { return elements + "::contains"; }
    };
  }

  /** Ends the calls on a result of `beside`. A queue is drained, which shows its order. */
  public static boolean check(Object both) {
    ReferenceLaw law = (ReferenceLaw) java.lang.reflect.Proxy.getInvocationHandler(both);
    if (law.walk != null) law.walk.endWalk();
    law.checkAlone();
    if (both instanceof java.util.Queue)
      for (int n = ((java.util.Queue<?>) law.expected).size(); n > 0; n--) ((java.util.Queue<?>) both).poll();
    return true;
  }

  private Object proxy(Class<?> type) {
    return java.lang.reflect.Proxy.newProxyInstance(ClassLoader.getSystemClassLoader(), new Class<?>[] {type}, this);
  }

  private void checkAlone() {
    if (expected instanceof java.util.Map) CollectionLaw.checkMap((java.util.Map<?, ?>) actual);
    else CollectionLaw.check((java.util.Collection<?>) actual);
  }

  private RuntimeException leave() {
    whole.checkAlone();
    return new IllegalArgumentException("the JDK has no such collection");
  }

  private java.util.List<Object> contents() {
    try {
      return CollectionLaw.contents(actual);
    } catch (BrokenLaw e) {
      throw origin.isEmpty() ? e : e.about(origin);
    }
  }

  private boolean hasExpectedContents() {
    return actual == expected || deviations.areAlike(contents(), CollectionLaw.contents(expected));
  }

  /** Returns this view or the whole collection, if its contents are not those of the reference. */
  private ReferenceLaw differing() {
    if (!view.hasExpectedContents()) return view;
    try {
      return whole == view || whole.hasExpectedContents() ? null : whole;
    } catch (BrokenLaw e) {
      throw e.about(origin);
    }
  }

  private void endWalk() {
    ReferenceLaw wrong;
    try {
      wrong = differing();
    } catch (BrokenLaw e) {
      throw e.about(origin);
    }
    if (wrong == null) return;
    java.util.List<Object> left = wrong.contents(), right = CollectionLaw.contents(wrong.expected);
    if (deviations.excuseWalk(path, left, right)) throw leave();
    throw new BrokenLaw("the calls on %s leave %s, but the JDK leaves %s", path.substring(0, path.length() - 1), left, right).about(origin);
  }

  @Override public Object invoke(Object proxy, java.lang.reflect.Method method, Object[] given) throws ReflectiveOperationException {
    String name = method.getName();
    if (name.equals("toString")) return actual.toString();
    Object[] arguments = given == null ? new Object[0] : given;
    if (name.equals("equals")) arguments = new Object[] {expected};  // the caller passes the proxy
    Deviations.Call call = deviations.begin(path, method, arguments, view == this ? CollectionLaw.contents(expected) : null);
    Object head = deviations.isOfHead(call) ? ((java.util.Queue<?>) actual).peek() : null;
    try {
      return follow(call, outcome(actual, method, arguments), head);
    } catch (BrokenLaw e) {
      throw origin.isEmpty() ? e.suspect(method, "behaves as in the JDK's collections") : e;
    }
  }

  /** Makes the call on the reference, and compares. Returns what the caller of a proxy gets. */
  private Object follow(Deviations.Call call, Object result, Object head) throws IllegalAccessException {
    java.lang.reflect.Method method = call.method;
    if (Deviations.isRefusal(call, result)) {
      if (view != this || differing() != null) throw leave();
      return nothing(method.getReturnType());
    }
    if (expected instanceof AnyOrder) ((AnyOrder) expected).wanted = CollectionLaw.fixed(result);
    Object right = deviations.isOfHead(call) ? deviations.headOf((java.util.Queue<Object>) expected, call, head) : outcome(expected, method, call.arguments);
    if (right instanceof RuntimeException && !(result instanceof RuntimeException) && !Deviations.isRequired(right)) throw leave();
    if (isView(method, right) && result != null && !(result instanceof RuntimeException)) return viewOf(call, result, right);
    compare(call, shown(result), shown(right));
    return result instanceof RuntimeException ? nothing(method.getReturnType()) : result;
  }

  private boolean isView(java.lang.reflect.Method method, Object right) {
    if (right instanceof RuntimeException) return false;
    if (path.contains("entrySet") && method.getName().equals("next")) return true;
    return method.getReturnType().isInterface() && method.getReturnType() != java.util.Map.Entry.class;
  }

  private Object viewOf(Deviations.Call call, Object result, Object right) {
    Class<?> type = call.method.getReturnType();
    if (!type.isInterface()) compare(call, shown(result), shown(right));
    if (type == java.util.Iterator.class && !deviations.isOrdered) right = new AnyOrder((java.util.Collection<Object>) expected);
    ReferenceLaw part = new ReferenceLaw(this, call.text(), result, right);
    if (part.view == part && !part.hasExpectedContents()) {
      if (deviations.excuseValues(call)) throw leave();
      throw new BrokenLaw("%s%s of %s is %s, but the JDK's is %s", path, call.text(), call.before, part.contents(), right).about(part.origin);
    }
    return part.proxy(type.isInterface() ? type : java.util.Map.Entry.class);
  }

  private void compare(Deviations.Call call, Object result, Object right) {
    ReferenceLaw wrong = view == this ? differing() : null;
    boolean isRight = result instanceof RuntimeException ? right instanceof RuntimeException
        : call.name.equals("toArray") && right instanceof java.util.List && result instanceof java.util.List
            ? deviations.areAlike((java.util.List<Object>) result, (java.util.List<Object>) right) : java.util.Objects.equals(right, result);
    if (isRight && wrong == null) return;
    ReferenceLaw seen = wrong == null ? view : wrong;
    java.util.List<Object> left = seen.contents(), rightLeft = CollectionLaw.contents(seen.expected);
    if (deviations.excuse(call, result, left, rightLeft)) throw leave();
    String subject = origin.isEmpty() ? call.subject : origin;
    if (isRight) throw new BrokenLaw("%s%s on %s leaves %s, but the JDK leaves %s", path, call.text(), call.before, left, rightLeft).about(subject);
    BrokenLaw failure =
        new BrokenLaw("%s%s on %s %s, but the JDK %s", path, call.text(), call.before == null ? left : call.before, worded(result), worded(right));
    failure.expected = right instanceof RuntimeException ? "an exception" : BrokenLaw.textOf(right);
    throw failure.about(subject);
  }

  /** Returns the result or the exception. Each call gets arrays of its own. */
  static Object outcome(Object on, java.lang.reflect.Method method, Object[] arguments) throws IllegalAccessException {
    Object[] own = arguments.clone();
    for (int i = 0; i < own.length; i++) if (own[i] instanceof Object[]) own[i] = ((Object[]) own[i]).clone();
    try {
      return method.invoke(on, own);
    } catch (java.lang.reflect.InvocationTargetException e) {
      if (e.getCause() instanceof java.lang.Error) throw (java.lang.Error) e.getCause();
      return e.getCause() instanceof RuntimeException ? e.getCause() : new IllegalArgumentException(e.getCause());
    }
  }

  private static Object shown(Object result) {
    if (!(result instanceof Object[])) return CollectionLaw.fixed(result);
    java.util.List<Object> all = new java.util.ArrayList<>();
    for (Object element : (Object[]) result) all.add(CollectionLaw.fixed(element));
    return all;
  }

  private static String worded(Object outcome) {
    return outcome instanceof RuntimeException ? "throws " + outcome.getClass().getSimpleName() : "returns " + BrokenLaw.textOf(outcome);
  }

  private static Object nothing(Class<?> type) {
    return type == boolean.class ? (Object) false : type == int.class ? (Object) 0 : null;
  }

  /** The iterator of a reference without an order. It returns the wanted element if that is still to come. */
  private static final class AnyOrder implements java.util.Iterator<Object> {
    private final java.util.Collection<Object> all;
    private final java.util.List<Object> rest;
    private Object wanted, latest;
    private boolean canRemove;

    AnyOrder(java.util.Collection<Object> all) {
      this.all = all;
      rest = new java.util.ArrayList<>(all);
    }

    @Override public boolean hasNext() { return !rest.isEmpty(); }

    @Override public Object next() {
      if (rest.isEmpty()) throw new java.util.NoSuchElementException();
      latest = rest.remove(Math.max(rest.indexOf(wanted), 0));
      canRemove = true;
      return latest;
    }

    @Override public void remove() {
      if (!canRemove) throw new IllegalStateException();
      all.remove(latest);
      canRemove = false;
    }
  }
}
