import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;

/** Puts the keys of maps and queues where their own code wants them, as add and put do. */
final class Keys {
  private final java.util.function.Predicate<Object> isStub;
  private final List<Throwable> failures = new ArrayList<>();
  /** Some collection was not as calls leave it. */
  boolean haveMoved;

  Keys(java.util.function.Predicate<Object> isStub) {
    this.isStub = isStub;
  }

  static boolean hasKeys(Object o) {
    return (o instanceof HashMap || o instanceof TreeMap || o instanceof HashSet || o instanceof PriorityQueue)
        && o.getClass().getClassLoader() == null;
  }

  /** Where the code of a key fails, the key stays: that may be because of a field that the call never reads. */
  @SuppressWarnings("unchecked")
  void place(Object o) {
    try {
      if (o instanceof HashMap || (o instanceof TreeMap<?, ?> tree && !isStub.test(tree.comparator()))) inMap((Map<Object, Object>) o);
      else if (o instanceof HashSet) markPresent(Reflection.get(o, HashSet.class, "map"));
      else if (o instanceof PriorityQueue<?> queue && !isStub.test(queue.comparator())) inQueue((PriorityQueue<Object>) o);
    } catch (RuntimeException | AssertionError | StackOverflowError failed) {
      failures.add(failed);
    }
  }

  /** The call fails where adding a key would have. */
  boolean failsAlike(Throwable thrown) {
    boolean alike = !failures.isEmpty() && failures.stream().anyMatch(f -> f.getClass() == thrown.getClass() && top(f).equals(top(thrown)));
    haveMoved |= alike;
    return alike;
  }

  private static List<StackTraceElement> top(Throwable thrown) {
    return java.util.Arrays.stream(thrown.getStackTrace()).limit(1).toList();
  }

  private void inMap(Map<Object, Object> map) {
    Map<Object, Object> anew = map instanceof TreeMap<Object, Object> sorted ? new TreeMap<>(sorted.comparator()) : new LinkedHashMap<>();
    List<Object> keys = new ArrayList<>();
    map.forEach((key, value) -> keys.add(key));
    // Where the path has read the size alone, there are no keys.
    if (keys.size() != map.size() || !areAskable(keys.toArray())) return;
    map.forEach(anew::put);
    if (anew.size() == keys.size() && map.keySet().containsAll(anew.keySet())) return;
    haveMoved = true;
    if (map instanceof HashMap) Reflection.set(map, HashMap.class, "loadFactor", 0.75f);
    map.clear();
    anew.forEach(map::put);
  }

  /** HashSet.remove compares the value with a constant, which no input has. */
  private static void markPresent(Map<Object, Object> map) {
    Object present = Reflection.get(null, HashSet.class, "PRESENT");
    if (map != null) map.replaceAll((key, value) -> present);
  }

  private void inQueue(PriorityQueue<Object> queue) {
    Object[] old = queue.toArray();
    // Elements that the path has not read are null.
    if (java.util.Arrays.asList(old).contains(null) || !areAskable(old)) return;
    PriorityQueue<Object> anew = new PriorityQueue<>(queue.comparator());
    for (Object element : old) anew.add(element);
    Object[] heap = anew.toArray();
    for (int i = 0; i < heap.length; ++i) haveMoved |= heap[i] != old[i];
    System.arraycopy(heap, 0, Reflection.get(queue, PriorityQueue.class, "queue"), 0, heap.length);
  }

  /** A stub has answers for the call only. */
  private boolean areAskable(Object[] keys) {
    for (Object key : keys)
      if (key instanceof Comparable && isStub.test(key)) return false;
    return true;
  }
}
