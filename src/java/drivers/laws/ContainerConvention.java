package heapsumlaws;

/**
 * One reading of the methods of a container. It translates each call into one on a collection of the JDK, which ReferenceLaw
 * compares. A question, such as the end at which `push` inserts, stays open until a call needs the answer. Then the convention
 * takes the first answer, and a copy takes each other one, so all questions of a call precede its first change.
 */
public final class ContainerConvention {
  private static final String FIRST = "insert at the front", LAST = "insert at the end", ASCENDING = "insert in ascending order",
      DESCENDING = "insert in descending order", EQUAL = "an equal element", EQUAL_KEY = "a key that is put again", BASE = "the first index",
      AGAIN = "be held twice", IGNORED = "be ignored", ALL = "remove all that are equal", NEW = "be the new value", REFUSED = "be refused";
  /** Stands for a result that says nothing. */
  private static final Object ANY = new Object();
  private static final java.util.Map<String, String> PHRASES = new java.util.HashMap<>();
  static {
    String[] all = ("addFirst:" + FIRST + ";addLast:" + LAST + ";addAt:insert at an index;addAtSecond:insert at the index that it takes last;"
        + "setAt:replace the element at an index;reverse:reverse the order;removeFirst:remove the first element;removeLast:remove the last element;"
        + "removeAt:remove the element at an index;remove:remove an element;getFirst:return the first element;getLast:return the last element;"
        + "getAt:return the element at an index;contains:tell whether its argument is held;find:return the element that equals its argument;"
        + "indexOf:return the first index of an element;lastIndexOf:return the last index of an element;toArray:list the elements or keys;"
        + "put:set the value of a key;removeKey:remove a key;get:return the value of a key;containsValue:tell whether a key has this value;"
        + "values:list the values;clear:remove everything;removeMin:remove the least;removeMax:remove the greatest;min:return the least;"
        + "max:return the greatest;floor:return the greatest up to its argument;ceiling:return the least from its argument on;"
        + "size:count the elements or keys;isEmpty:tell whether nothing is held;add:insert an element;offer:insert an element").split("[:;]");
    for (int i = 0; i < all.length; i += 2) PHRASES.put(all[i], all[i + 1]);
  }

  private final ContainerLaw law;
  private final boolean isMap, hasIndices, hasEnds;
  /** The elements, or the keys of a map. A key that is held twice has no entry in `entries`, since either value may show. */
  private final java.util.LinkedList<Object> elements = new java.util.LinkedList<>();
  private final java.util.TreeMap<Object, Object> entries = new java.util.TreeMap<>();
  private final java.util.Map<String, String> answers = new java.util.LinkedHashMap<>();
  /** The meanings that the methods have got, by label. */
  private final java.util.Map<String, String> meanings = new java.util.HashMap<>();
  private ContainerLaw.Made made;
  /** Takes the copies. Without it, no question is settled. */
  private java.util.List<ContainerConvention> others;

  ContainerConvention(ContainerLaw law) {
    this.law = law;
    isMap = has("put");
    hasIndices = has("addAt", "addAtSecond", "setAt", "getAt", "indexOf", "lastIndexOf") || has("removeAt") && law.byMeaning.get("removeAt").meanings.length == 1;
    hasEnds = hasIndices || has("addFirst", "addLast", "removeFirst", "removeLast", "getFirst", "getLast", "removeAt");
  }

  private boolean has(String... some) {
    return !java.util.Collections.disjoint(law.byMeaning.keySet(), java.util.Arrays.asList(some));
  }

  int size() { return elements.size(); }
  boolean countsFromZero() { return !"be 1".equals(answers.get(BASE)); }

  boolean holdsKeyTwice() { return new java.util.HashSet<>(elements).size() < size(); }
  String meaningOf(ContainerLaw.Named named) { return meanings.getOrDefault(named.label, PHRASES.getOrDefault(named.meaning, "take the next element")); }

  /** The results of a lookup for all keys or indices decide that of the other observer. */
  boolean showsAsMuch(String lookup, String other) {
    if (other.matches("get|values|containsValue")) return lookup.matches("get|values");
    if (other.matches("getAt|peek|getFirst|getLast|indexOf|lastIndexOf") || other.equals("toArray") && hasEnds)
      return lookup.equals("getAt") || lookup.equals("toArray") && (hasIndices || has("addFirst"));
    return other.matches("size|toArray") && holdsKeyTwice() ? lookup.matches("getAt|toArray") : !lookup.equals("values");
  }

  /** If nothing counts the entries, only the removal of one shows that a map holds a key twice, and does not just keep the old value. */
  private boolean mayRemoveAll() { return !isMap || has("size", "toArray"); }

  private String answer(String question, String... options) {
    if (options.length == 1) return options[0];
    if (answers.containsKey(question)) return answers.get(question);
    if (others == null) return options[0];
    for (int i = options.length - 1; i > 0; i--) {
      ContainerConvention other = new ContainerConvention(law);
      other.elements.addAll(elements);
      other.entries.putAll(entries);
      other.meanings.putAll(meanings);
      other.answers.putAll(answers);
      other.answers.put(question, options[i]);
      others.add(0, other);
    }
    answers.put(question, options[0]);
    return options[0];
  }

  /** Returns which argument is an index, or -1. */
  int indexAmong(ContainerLaw.Named named) {
    String meaning = answer("?" + named.label, named.meanings);
    return meaning.endsWith("At") ? 0 : meaning.equals("addAtSecond") ? 1 : -1;
  }

  private int base() { return answer(BASE, "be 0", "be 1").equals("be 0") ? 0 : 1; }

  /** The JDK's collection would not refuse the call. */
  boolean admits(ContainerLaw.Named named, Object[] arguments) {
    int at = indexAmong(named);
    if (at < 0) return size() > 0 || arguments.length > 0 || " size isEmpty toArray values clear reverse ".contains(" " + named.meaning + " ");
    long index = ((java.lang.Number) arguments[at]).longValue() - base();
    return index >= 0 && index < size() + (named.inserts ? 1 : 0);
  }

  /** Throws a BrokenLaw unless this convention explains the call. The conventions that branch off go to the front of `open`. */
  void follow(ContainerLaw.Made call, java.util.List<ContainerConvention> open) {
    made = call;
    others = open;
    String meaning = answer("?" + made.named.label, made.named.meanings);
    meanings.put(made.named.label, PHRASES.get(meaning));
    int at = indexAmong(made.named);
    if (at >= 0) atIndex(meaning, at);
    else if (admits(made.named, made.arguments)) follow(meaning, made.arguments.length == 0 ? null : made.arguments[0]);
    others = null;
  }

  private void follow(String meaning, Object key) {
    switch (meaning) {
      case "add": case "offer": case "addFirst": case "addLast": insert(meaning, key); break;
      case "poll": case "peek": follow(meaning(meaning.equals("poll") ? "remove" : "get"), key); break;
      case "removeFirst": case "removeLast": case "getFirst": case "getLast": expect(element(), elements, meaning, null); break;
      case "remove": case "removeKey": remove(key); break;
      case "put": put(key, made.arguments[1]); break;
      case "get": get(key); break;
      case "find": if (elements.contains(key)) expect(made.outcome, elements, "get", elements.indexOf(key)); else expectNone(law.keys); break;
      case "contains": expect(made.outcome, elements, "contains", null, key); break;
      case "containsValue": if (entries.size() == size()) expect(made.outcome, entries, meaning, null, key); break;
      case "indexOf": case "lastIndexOf": position(meaning, key); break;
      case "size": expect(number(), elements, "size", null); break;
      case "isEmpty": expect(made.outcome, elements, "isEmpty", null); break;
      case "toArray": list(elements, law.keys); break;
      case "values": if (entries.size() == size()) list(new java.util.ArrayList<>(entries.values()), law.values); break;
      case "reverse": if (!isRefused()) java.util.Collections.reverse(elements); break;
      case "clear": expect(ANY, elements, "clear", null); entries.keySet().retainAll(elements); break;
      case "min": case "max": case "removeMin": case "removeMax": extreme(meaning); break;
      case "floor": case "ceiling": neighbor(meaning, key); break;
      default: throw new IllegalArgumentException("no such meaning: " + meaning);
    }
  }

  /** Returns "removeFirst" or the like for the next element. `peek` shows the one that the only `poll` takes. */
  private String meaning(String verb) {
    String subject = law.polls == 1 ? "?the next element" : "?the next element of " + made.named.label;
    String meaning = verb + (hasEnds || law.polls > 1 ? answer(subject, "First", "Last") : "First");
    meanings.put(made.named.label, verb.equals("get") ? "return the next element" : "remove the next element");
    return meaning;
  }

  private boolean isRefused() { return made.outcome instanceof RuntimeException; }

  /** Has the reference make the call, and ReferenceLaw compare. */
  private void expect(Object result, Object reference, String name, Integer index, Object... rest) {
    if (isRefused()) result = made.outcome;
    java.util.List<Object> arguments = new java.util.ArrayList<>(java.util.Arrays.asList(rest));
    if (index != null) arguments.add(0, index);
    Class<?>[] types = new Class<?>[arguments.size()];
    java.util.Arrays.fill(types, Object.class);
    if (index != null) types[0] = int.class;
    try {
      java.lang.reflect.Method method = reference.getClass().getMethod(name, types);
      if (result == ANY) {
        ReferenceLaw.outcome(reference, method, arguments.toArray());
        return;
      }
      Deviations deviations = new Deviations(hasIndices || has("addFirst") ? java.util.List.class : java.util.Set.class, reference, java.util.Collections.emptyList());
      Deviations.Call call = deviations.begin("", method, arguments.toArray(), contents());
      call.shownName = made.named.method.getName();
      call.shownArguments = made.arguments;
      ReferenceLaw.follow(reference, deviations, call, result);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private java.util.List<Object> contents() {
    if (!isMap || entries.size() < size()) return new java.util.ArrayList<>(elements);
    return new java.util.ArrayList<>(new java.util.TreeMap<>(entries).entrySet());
  }

  /** A container may say "nothing" by any exception, and by any result that it was never given. */
  private void expectNone(java.util.Set<Object> given) {
    if (given.contains(made.outcome)) expect(made.outcome, new java.util.LinkedList<>(), "peek", null);
  }

  private Object number() {
    return made.outcome instanceof Long ? (Object) ((Long) made.outcome).intValue() : made.outcome;
  }

  private Object truth() { return made.outcome instanceof Boolean ? made.outcome : ANY; }

  /** Returns the result if its type is one for such values. An int of at most 1 after a call with arguments may be a status. */
  private Object among(java.util.Set<Object> given) {
    Class<?> type = made.named.method.getReturnType(), wanted = given.isEmpty() ? Void.class : given.iterator().next().getClass();
    if (!type.isPrimitive()) return type.isAssignableFrom(wanted) ? made.outcome : ANY;
    if (!wanted.isInstance(made.outcome)) return ANY;
    return made.named.changes && made.arguments.length > 0 && ((java.lang.Number) made.outcome).longValue() <= 1 ? ANY : made.outcome;
  }

  private Object element() { return among(law.keys); }

  private void insert(String meaning, Object element) {
    String where = meaning.equals("addFirst") ? FIRST : LAST, subject = "?where " + made.named.label;
    if (meaning.equals("offer") && !hasEnds && law.polls <= 1) where = answer(subject, LAST, ASCENDING, DESCENDING);
    else if (!meaning.matches("add.+") && (hasEnds || has("poll", "peek")))
      where = made.named.label.startsWith("push") ? answer(subject, FIRST, LAST, ASCENDING, DESCENDING) : answer(subject, LAST, FIRST, ASCENDING, DESCENDING);
    // A convention may outlast the intended one by the very fault, so its guess of the order describes nothing.
    if (answers.containsKey(subject)) meanings.put(made.named.label, "insert an element, at one end or in sorted order");
    String equal = elements.contains(element) ? answer(EQUAL, AGAIN, IGNORED, "move to its new place") : AGAIN;
    if (equal.equals(IGNORED)) {
      expect(truth(), new java.util.HashSet<>(elements), "add", null, element);
      return;
    }
    if (!equal.equals(AGAIN) && !isRefused()) elements.remove(element);
    int index = where.equals(FIRST) ? 0 : size();
    if (where.endsWith("order")) {
      int sign = where.equals(ASCENDING) ? 1 : -1;
      index = 0;
      for (Object other : elements) if (sign * compare(other, element) <= 0) index++;
    }
    if (isRefused()) return;
    expect(truth(), new java.util.LinkedList<>(), "add", null, element);
    elements.add(index, element);
  }

  @SuppressWarnings("unchecked")
  private static int compare(Object a, Object b) { return ((Comparable<Object>) a).compareTo(b); }

  private void atIndex(String meaning, int at) {
    int index = (Integer) made.arguments[at] - base();
    if (index == -1 && made.named.changes && !countsFromZero() && !answer("the index 0", REFUSED, "mean 1").equals(REFUSED)) index = 0;
    if (index < 0 || index >= size() + (made.named.inserts ? 1 : 0)) return;
    if (meaning.equals("getAt")) {
      expect(made.outcome, elements, "get", index);
    } else if (meaning.equals("removeAt")) {
      expect(element(), elements, "remove", index);
    } else if (meaning.equals("setAt")) {
      expect(previous(element(), made.arguments[1]), elements, "set", index, made.arguments[1]);
    } else if (index < size() || !answer("an insertion at the end by " + made.named.label, "append", REFUSED).equals(REFUSED)) {
      Object element = made.arguments[1 - at];
      if (!elements.contains(element) || answer(EQUAL, AGAIN, IGNORED).equals(AGAIN)) expect(ANY, elements, "add", index, element);
    }
  }

  /** Returns the result of a replacement, as the JDK's would have to be. */
  private Object previous(Object result, Object given) {
    if (result == ANY || !answer("the result of " + made.named.label, "be the old value", NEW).equals(NEW)) return result;
    expect(result, new java.util.LinkedList<>(java.util.Collections.singleton(given)), "peek", null);
    return ANY;
  }

  private void get(Object key) {
    if (!elements.contains(key)) expectNone(law.values);
    else if (entries.containsKey(key)) expect(made.outcome, entries, "get", null, key);
    else if (!isRefused() && !law.values.contains(made.outcome))
      throw new BrokenLaw("%s(%s) returns %s, which was never put, although the key is held", made.named.method.getName(), key, made.outcome);
  }

  private void put(Object key, Object value) {
    String equal = "get the new value";
    if (elements.contains(key)) {
      java.util.List<String> options = new java.util.ArrayList<>(java.util.Arrays.asList(equal));
      if (!made.named.method.getName().equals("put") || made.outcome instanceof Boolean) options.add(IGNORED);
      // Only these can show that a key is held twice, and not just counted twice.
      if (has("removeKey", "toArray")) options.add(AGAIN);
      equal = answer(EQUAL_KEY, options.toArray(new String[0]));
    }
    if (isRefused() || equal.equals(IGNORED)) return;
    if (equal.equals(AGAIN)) {
      entries.remove(key);
      elements.add(key);
      return;
    }
    expect(elements.contains(key) ? previous(among(law.values), value) : ANY, entries, "put", null, key, value);
    if (!elements.contains(key)) elements.add(key);
  }

  private void remove(Object key) {
    int count = java.util.Collections.frequency(elements, key);
    if (count == 0 && isRefused()) return;
    String subject = "among equal elements, " + made.named.label, which = "remove the first";
    if (count > 1 && mayRemoveAll()) which = hasEnds || has("poll", "peek") ? answer(subject, which, ALL, "remove the last") : answer(subject, which, ALL);
    if (entries.containsKey(key)) {
      Object result = among(law.values);
      if (result != ANY && !answer("the result of " + made.named.label, "be the value", "be the key").equals("be the value")) result = ANY;
      if (result == ANY && made.outcome != null && !made.named.method.getReturnType().isPrimitive() && answers.containsKey("the result of " + made.named.label))
        expect(made.outcome, elements, "get", elements.indexOf(key));
      expect(result, new java.util.TreeMap<>(entries), "remove", null, key);
    } else if (!isMap && count > 0 && !made.named.method.getReturnType().isPrimitive()) {
      expect(element(), elements, "get", elements.indexOf(key));
    }
    expect(truth(), elements, which.equals("remove the last") ? "removeLastOccurrence" : "remove", null, key);
    if (isRefused()) return;
    if (which.equals(ALL)) elements.removeAll(java.util.Collections.singleton(key));
    entries.remove(key);
  }

  private void position(String meaning, Object element) {
    if (isRefused()) return;
    int index = (Integer) number(), base = base();
    if (!elements.contains(element) && (index < base || index >= size() + base)) return;
    java.util.List<Object> counted = new java.util.ArrayList<>(java.util.Collections.nCopies(base, null));
    counted.addAll(elements);
    expect(index, counted, meaning, null, element);
  }

  /** An iterator may also return nodes or entries, which says nothing. */
  private void list(java.util.List<Object> all, java.util.Set<Object> given) {
    if (made.outcome == null || isRefused() && all.isEmpty()) return;
    if (!isRefused())
      for (Object one : (Object[]) made.outcome)
        if (one != null && (given.isEmpty() || one.getClass() != given.iterator().next().getClass())) return;
    java.util.List<Object> listed = new java.util.ArrayList<>(all);
    if (hasIndices && all.size() > 1 && has("poll") && !answer("the order of " + made.named.label, "be forward", "be backward").equals("be forward"))
      java.util.Collections.reverse(listed);
    expect(made.outcome, listed, "toArray", null);
  }

  private void extreme(String meaning) {
    Object key = meaning.endsWith("in") ? java.util.Collections.min(elements, null) : java.util.Collections.max(elements, null);
    int index = elements.indexOf(key);
    if (!made.named.changes) {
      if (!isMap || answer("the result of " + made.named.label, "be a key", "be a value").equals("be a key")) expect(made.outcome, elements, "get", index);
      else if (entries.containsKey(key)) expect(made.outcome, entries, "get", null, key);
      return;
    }
    String subject = "among equal elements, " + made.named.label;
    boolean takesAll = java.util.Collections.frequency(elements, key) > 1 && mayRemoveAll() && answer(subject, "remove one", ALL).equals(ALL);
    expect(isMap ? ANY : element(), elements, "remove", index);
    if (isRefused()) return;
    if (takesAll) elements.removeAll(java.util.Collections.singleton(key));
    entries.remove(key);
  }

  private void neighbor(String meaning, Object key) {
    java.util.TreeSet<Object> sorted = new java.util.TreeSet<>(elements);
    if ((meaning.equals("floor") ? sorted.floor(key) : sorted.ceiling(key)) != null) expect(made.outcome, sorted, meaning, null, key);
    else if (!key.equals(made.outcome)) expectNone(law.keys);
  }

  /** Adds a line for the meaning of each of these methods, and for each further answer. */
  BrokenLaw withMeanings(BrokenLaw failure, java.util.Set<String> called, String last) {
    java.util.Set<String> labels = new java.util.LinkedHashSet<>(called);
    labels.add(last);
    for (String label : labels) failure.note(label + " is assumed to " + meanings.get(label));
    for (java.util.Map.Entry<String, String> one : answers.entrySet())
      if (!one.getKey().startsWith("?")) failure.note(one.getKey() + " is assumed to " + one.getValue());
    return failure.about("");
  }
}
