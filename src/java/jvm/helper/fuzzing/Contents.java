import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Spliterator;
import java.util.concurrent.atomic.AtomicBoolean;

/** The first elements of an array, or of a collection, map, entry or Optional of the JDK. Those of a map are its entries. */
record Contents(List<Object> elements, int size, boolean isOrdered) {
  private static final int MOST_ELEMENTS = 1000, LONGEST = 400;

  /** Returns null for any other object. A view or a wrapper may run code of the program. */
  static Contents of(Object o) {
    return of(o, MOST_ELEMENTS);
  }

  static Contents of(Object o, int most) {
    if (o == null || (o.getClass().getClassLoader() != null && !o.getClass().isArray())) return null;
    if (o instanceof Map.Entry<?, ?> entry) return ofEntry(entry);
    List<Object> all = new ArrayList<>();
    if (o instanceof Optional<?> optional) {
      if (optional.isPresent()) all.add(optional.get());
      return new Contents(all, all.size(), true);
    }
    if (o.getClass().isArray()) {
      while (all.size() < Math.min(Array.getLength(o), most)) all.add(Array.get(o, all.size()));
      return new Contents(all, Array.getLength(o), true);
    }
    return ofCollection(o, most);
  }

  private static Contents ofEntry(Map.Entry<?, ?> entry) {
    return new Contents(Arrays.asList(entry.getKey(), entry.getValue()), 2, true);
  }

  /** Also takes a collection or map of the program. Returns null for any other object. */
  static Contents ofCollection(Object o) {
    return ofCollection(o, MOST_ELEMENTS);
  }

  private static Contents ofCollection(Object o, int most) {
    if (!((o instanceof Map<?, ?> map ? map.entrySet() : o) instanceof Collection<?> collection)) return null;
    boolean isOrdered = collection.size() < 2 || hasOrder(o, collection);
    List<Object> all = new ArrayList<>();
    if (isOrdered || collection.size() <= most)
      for (Iterator<?> at = collection.iterator(); all.size() < most && at.hasNext(); ) all.add(at.next());
    return new Contents(all, collection.size(), isOrdered);
  }

  /** The spliterators of some views and of the enum containers do not report their order. */
  private static boolean hasOrder(Object o, Collection<?> collection) {
    if (o instanceof List || o instanceof java.util.SortedMap || o instanceof java.util.EnumMap || o instanceof java.util.EnumSet) return true;
    if (o.getClass().getEnclosingClass() == java.util.AbstractMap.class && o.getClass().isAnonymousClass()) {
      Map<?, ?> viewed = Reflection.get(o, o.getClass(), "this$0");
      return viewed.getClass().getClassLoader() != null || hasOrder(viewed, viewed.entrySet());
    }
    return collection.spliterator().hasCharacteristics(Spliterator.ORDERED);
  }

  /** The order of the JDK's hash tables and heaps is not part of a program's behaviour. */
  static boolean isOrderedIterator(Object iterator) {
    return !iterator.getClass().getName().matches("java\\.util\\.(?!Linked).*(Hash|Priority|SetN|MapN|Set12).*");
  }

  /** The string of the object has all of its state, and comes from the JDK. */
  static boolean isPlain(Object o) {
    if (o == null) return true;
    return o.getClass().getClassLoader() == null && (State.isValue(o) || o instanceof CharSequence || o instanceof Number
        || o instanceof java.util.BitSet || o instanceof java.util.UUID || o instanceof AtomicBoolean);
  }

  /** The string of the container shows all that it holds. */
  boolean isFlat() {
    for (Object o : elements) {
      Contents entry = o instanceof Map.Entry ? of(o) : null;
      for (Object part : entry == null ? java.util.Collections.singleton(o) : entry.elements)
        if (!isPlain(part) && !(part instanceof Enum)) return false;
    }
    return elements.size() == size;
  }

  /** A TreeSet takes the elements, or a TreeMap the entries, and keeps them all apart. */
  boolean isSortable(Object container) {
    Class<?> only = null;
    for (Object o : elements) {
      Object key = container instanceof Map ? ((Map.Entry<?, ?>) o).getKey() : o;
      if (!(key instanceof Comparable && State.isValue(key)) || (only != null && only != key.getClass())) return false;
      only = key.getClass();
    }
    return container instanceof Map || container instanceof java.util.Set;
  }

  /** Returns the elements for people, with a hash that does not depend on their order. */
  Value summary(Object container) {
    Value all = summary(container, MOST_ELEMENTS);
    return all.text.length() <= LONGEST ? all : new Value(all.kind, all.bits, all.text.substring(0, LONGEST) + "... (hash " + all.text.hashCode() + ")");
  }

  /** The inner containers share the room, so that nesting and cycles stay cheap. */
  private Value summary(Object container, int room) {
    List<String> texts = new ArrayList<>();
    long hash = size;
    for (Object o : elements) {
      Contents inner = o instanceof Map.Entry<?, ?> entry ? ofEntry(entry) : of(o);
      Value one = inner == null ? Value.of(textOf(o)) : room == 0 ? Value.of("...") : inner.summary(o, room / (size + 1));
      texts.add(one.text);
      hash += Fingerprint.mixed(container instanceof Map.Entry ? texts.size() : 0, inner == null ? one.text.hashCode() : one.bits);
    }
    if (!isOrdered) texts.sort(null);
    if (texts.size() < size) texts.add(size - texts.size() + " more");
    String text = String.join(container instanceof Map.Entry ? "=" : ", ", texts);
    if (container instanceof Optional) text = size == 0 ? "Optional.empty" : "Optional[" + text + "]";
    else if (container instanceof Map) text = "{" + text + "}";
    else if (!(container instanceof Map.Entry)) text = "[" + text + "]";
    return new Value(isOrdered ? Graph.ORDERED : Graph.UNORDERED, hash, text);
  }

  /** The message of an exception is not compared. */
  private static String textOf(Object o) {
    if (isPlain(o)) return String.valueOf(o);
    Value shown = o instanceof Throwable ? Observation.NOTHING : Observation.of(o);
    return shown.kind == 'T' ? shown.text : "an object";
  }
}
