package heapsumlaws;

/**
 * A container without an interface of the JDK behaves like the list, set or map that the names of its methods suggest. Each call
 * goes to the container once, and then to a reference for each convention that has explained all calls so far. The law is broken
 * if none is left. A run that leaves the law ends with an IllegalArgumentException.
 */
public final class ContainerLaw {
  /** All observers follow a change up to this size, which soon tells the conventions apart. */
  private static final int SMALL = 3;
  /** Containers take 0 and negative numbers for "nothing", and large ones for the length of an array. */
  private static final int GREATEST = 1000;

  /** A method of the container, and what it may mean. */
  static final class Named {
    String label, meaning;
    String[] meanings;
    java.lang.reflect.Method method;
    boolean inserts, changes;
    /** It only observes, but may rearrange the container, as the search of a splay tree does. */
    boolean writes;
  }

  /** A call of the container, and its result or exception. */
  static final class Made {
    Named named;
    Object[] arguments;
    Object outcome;
  }

  private final Object actual;
  private final java.util.Map<String, Named> byLabel = new java.util.LinkedHashMap<>();
  final java.util.Map<String, Named> byMeaning = new java.util.HashMap<>();
  /** The elements or keys, and the values, of the calls so far. */
  final java.util.Set<Object> keys = new java.util.LinkedHashSet<>(), values = new java.util.LinkedHashSet<>();
  /** The number of methods that remove the next element, whichever end that is at. */
  int polls;
  private final java.util.Set<Integer> capacities = new java.util.HashSet<>();
  private final java.util.Set<String> called = new java.util.LinkedHashSet<>();
  private final ContainerCalls calls = new ContainerCalls();
  /** The most usual one comes first. */
  private java.util.List<ContainerConvention> conventions = new java.util.ArrayList<>();
  /** The latest failure, since the last change, of a convention that counts from 0. People expect that one. */
  private BrokenLaw usualFailure;
  /** The failure by a key's old value, after which all conventions hold a key twice. */
  private BrokenLaw oldValueFailure;
  private Made usuallyWrong, latestChange;
  /** The law is broken, and further calls only look for the cause. */
  private boolean isBlaming;

  private ContainerLaw(Object actual) {
    this.actual = actual;
  }

  /** `meanings` is such as "push=add remove(int)=removeAt|remove find=find!". The container has to be empty. */
  public static ContainerLaw beside(Object all, String meanings) {
    ContainerLaw law = new ContainerLaw(all);
    for (String one : meanings.split(" ")) law.assume(one.substring(0, one.indexOf('=')), one.substring(one.indexOf('=') + 1));
    law.conventions.add(new ContainerConvention(law));
    for (Class<?> c = all.getClass(); c.getClassLoader() != null; c = c.getSuperclass())
      for (java.lang.reflect.Field field : c.getDeclaredFields()) law.noteCapacity(field);
    Object isEmpty = law.ask("isEmpty");
    int count = law.count();
    if (!Boolean.TRUE.equals(isEmpty) && (count > 0 || count < 0 && Boolean.FALSE.equals(isEmpty))) throw leave("it begins with elements");
    return law;
  }

  /** The constructor got this number. */
  public void mayBeFullAt(int capacity) {
    Named contains = byMeaning.get("contains");
    if (contains != null && contains.method.getParameterTypes()[0].isPrimitive() && Boolean.TRUE.equals(make(contains, capacity).outcome))
      throw leave("the number is an element");
    capacities.add(capacity);
  }

  public void call(String label) { change(byLabel.get(label)); }
  public void call(String label, Object argument) { change(byLabel.get(label), argument); }
  public void call(String label, Object first, Object second) { change(byLabel.get(label), first, second); }

  /** Calls each observer with each index, element and value of the run. Returns whether any call has changed the container. */
  public boolean check() {
    for (Named one : byLabel.values()) if (!one.changes && !one.meaning.equals("isFull")) observeAll(one);
    return !called.isEmpty();
  }

  private void observeAll(Named one) {
    if (one.method.getParameterCount() == 0) observe(one);
    else if (one.meaning.equals("getAt")) for (int i = 0; i <= size(); i++) observe(one, i);
    else for (Object known : (one.meaning.equals("containsValue") ? values : keys).toArray()) observe(one, known);
  }

  private void assume(String label, String text) {
    String[] meanings = text.split("[|!]");
    Named one = new Named();
    one.label = label;
    one.meanings = meanings;
    one.meaning = meanings[0];
    one.inserts = one.meaning.startsWith("add") || one.meaning.equals("offer") || one.meaning.equals("put");
    one.changes = one.inserts || one.meaning.startsWith("remove") || " poll setAt reverse clear ".contains(" " + one.meaning + " ");
    one.writes = text.endsWith("!") && !one.meaning.equals("toArray") && !one.meaning.equals("values");
    for (Class<?> c = actual.getClass(); c != null && one.method == null; c = c.getSuperclass()) one.method = find(c.getDeclaredMethods(), label);
    if (one.method == null) one.method = find(actual.getClass().getMethods(), label);
    if (one.method == null) throw leave("it has no method " + label);
    one.method.setAccessible(true);
    byLabel.put(label, one);
    for (String meaning : meanings) byMeaning.putIfAbsent(meaning, one);
    if (one.meaning.equals("poll")) polls++;
  }

  private static java.lang.reflect.Method find(java.lang.reflect.Method[] methods, String label) {
    String name = label.split("\\(")[0];
    for (java.lang.reflect.Method method : methods) {
      if (!method.getName().equals(name) || method.isSynthetic()) continue;
      if (label.equals(name) || label.equals(BrokenLaw.signatureOf(method))) return method;
    }
    return null;
  }

  private void noteCapacity(java.lang.reflect.Field field) {
    if (field.isSynthetic() || field.getType() != int.class && !field.getType().isArray()) return;
    try {
      field.setAccessible(true);
      Object value = field.get(actual);
      int capacity = value == null ? 0 : value instanceof Integer ? (Integer) value : java.lang.reflect.Array.getLength(value);
      if (capacity > 1) capacities.add(capacity);
    } catch (IllegalAccessException e) {
      throw leave(e.toString());
    }
  }

  private static RuntimeException leave(String reason) {
    return new IllegalArgumentException("the law does not apply: " + reason);
  }

  private int size() {
    return conventions.get(0).size();
  }

  private Object ask(String meaning) {
    return byMeaning.containsKey(meaning) ? make(byMeaning.get(meaning)).outcome : null;
  }

  /** Returns the number of elements that the container shows, or -1. */
  private int count() {
    Object count = ask(byMeaning.containsKey("size") ? "size" : "toArray");
    return count instanceof java.lang.Number ? ((java.lang.Number) count).intValue() : count instanceof Object[] ? ((Object[]) count).length : -1;
  }

  private Made make(Named named, Object... arguments) {
    Made made = new Made();
    made.named = named;
    made.arguments = arguments;
    try {
      made.outcome = ReferenceLaw.outcome(actual, named.method, arguments);
    } catch (IllegalAccessException e) {
      throw leave(e.toString());
    }
    if (named.meaning.equals("toArray") || named.meaning.equals("values")) made.outcome = elementsOf(made.outcome);
    return made;
  }

  /** Returns an array, which is cut short if an iterator does not end; or else the exception. */
  private Object elementsOf(Object all) {
    if (all == null || all instanceof RuntimeException) return all;
    java.util.List<Object> elements = new java.util.ArrayList<>();
    try {
      if (all.getClass().isArray())
        for (int i = 0; i < java.lang.reflect.Array.getLength(all); i++) elements.add(java.lang.reflect.Array.get(all, i));
      else
        for (java.util.Iterator<?> walk = all instanceof Iterable ? ((Iterable<?>) all).iterator() : (java.util.Iterator<?>) all;
             elements.size() < size() + 10 && walk.hasNext(); ) elements.add(walk.next());
    } catch (RuntimeException e) {
      return e;
    }
    return elements.toArray();
  }

  /** scan reports these as failures of their own. */
  private static boolean isCrash(Object outcome) {
    return outcome instanceof NullPointerException || outcome instanceof ArrayIndexOutOfBoundsException || outcome instanceof ClassCastException
        || outcome instanceof ArithmeticException || outcome instanceof NegativeArraySizeException || outcome instanceof ArrayStoreException;
  }

  private void observe(Named named, Object... arguments) {
    if (!conventions.get(0).admits(named, arguments)) return;
    Made made = make(named, arguments);
    if (!isCrash(made.outcome)) explain(made);
  }

  /** A careful caller makes no call that the reference would refuse, and inserts nothing if `isFull` is true. */
  private void change(Named named, Object... arguments) {
    int index = conventions.get(0).indexAmong(named);
    for (int i = 0; i < arguments.length; i++) {
      long number = i != index && arguments[i] instanceof java.lang.Number ? ((java.lang.Number) arguments[i]).longValue() : 1;
      if (number < 1 || number > GREATEST) return;
    }
    if (!conventions.get(0).admits(named, arguments) || named.inserts && Boolean.TRUE.equals(ask("isFull"))) return;
    for (int i = 0; i < arguments.length; i++)
      if (i != index || named.meanings.length > 1 && !arguments[i].equals(0))
        (named.meaning.equals("containsValue") || named.meaning.equals("put") && i == 1 ? values : keys).add(arguments[i]);
    if (!named.changes) {
      observe(named, arguments);
      return;
    }
    int before = size();
    Made made = make(named, arguments);
    if (isCrash(made.outcome)) throw leave("a call fails");
    if (made.outcome != actual && actual.getClass().isInstance(made.outcome)) throw leave("a call returns another container");
    if (named.inserts) excuseInsertion(made, before);
    called.add(named.label);
    usualFailure = null;
    explain(made);
    latestChange = made;
    if (byMeaning.containsKey("size")) observe(byMeaning.get("size"));
    if (size() <= SMALL) check();
  }

  private void excuseInsertion(Made made, int before) {
    boolean mayBeFull = before > 0 && (capacities.contains(before) || capacities.contains(before + 1));
    if (mayBeFull && count() <= before) throw leave("it may be full, and decline or evict");
    if (called.isEmpty() && made.arguments[0] instanceof String && count() > 1) throw leave("it counts characters");
  }

  private void explain(Made made) {
    java.util.List<ContainerConvention> left = new java.util.ArrayList<>();
    BrokenLaw first = null, usual = null;
    java.util.Set<String> expected = new java.util.LinkedHashSet<>();
    for (java.util.LinkedList<ContainerConvention> open = new java.util.LinkedList<>(conventions); !open.isEmpty(); ) {
      ContainerConvention one = open.pop();
      try {
        one.follow(made, open);
        left.add(one);
      } catch (BrokenLaw e) {
        if (first == null || usual == null && one.countsFromZero()) {
          first = one.withMeanings(e, called, made.named.label);
          if (one.countsFromZero()) usual = first;
          expected.clear();
        }
        if (e.expected != null && one.countsFromZero() == (usual != null)) expected.add(e.expected);
      }
    }
    if (first != null) calls.show(first, made, expected);
    if (made.named.changes || made.named.writes) calls.add(made);
    if (usual != null) {
      usualFailure = usual;
      usuallyWrong = made;
    }
    if (left.isEmpty()) {
      if (oldValueFailure != null && asksForRemovedKey(made)) throw oldValueFailure;
      throw usualFailure == null ? blamed(first, made.named) : blamed(usualFailure, usuallyWrong.named);
    }
    if (oldValueFailure == null && made.named.meaning.equals("get") && holdKeyTwice(left) && !holdKeyTwice(conventions)) {
      oldValueFailure = suspect(first, latestChange.named, made.named);
      usualFailure = null;
    }
    conventions = left;
  }

  private static boolean holdKeyTwice(java.util.List<ContainerConvention> all) {
    for (ContainerConvention one : all) if (!one.holdsKeyTwice()) return false;
    return true;
  }

  private boolean asksForRemovedKey(Made made) {
    return latestChange.named.meaning.startsWith("remove")
        && (latestChange.arguments.length == 0 || java.util.Arrays.equals(made.arguments, latestChange.arguments));
  }

  /** Adds the suspects. Either the call is wrong, or the change before it was. A further lookup may tell which. */
  private BrokenLaw blamed(BrokenLaw failure, Named wrong) {
    if (isBlaming || latestChange == null) return suspect(failure, wrong);
    isBlaming = true;
    boolean isStateRight = false;
    for (Named one : byLabel.values()) {
      if (one == wrong || !" contains find get getAt toArray values ".contains(" " + one.meaning + " ")) continue;
      if (wrong.changes) return suspect(failure, wrong);
      try {
        observeAll(one);
      } catch (BrokenLaw | StackOverflowError e) {
        return suspect(failure, latestChange.named);
      }
      isStateRight |= conventions.get(0).showsAsMuch(one.meaning, wrong.meaning);
    }
    if (isStateRight) return suspect(failure, wrong);
    return wrong.changes ? suspect(failure, wrong, latestChange.named) : suspect(failure, latestChange.named, wrong);
  }

  private BrokenLaw suspect(BrokenLaw failure, Named... some) {
    for (Named one : some) failure.suspect(one.method, conventions.get(0).meaningOf(one).replaceFirst(" ", "s "));
    return failure;
  }
}
