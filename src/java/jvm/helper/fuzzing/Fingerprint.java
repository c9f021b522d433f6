import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A hash of the objects that a run holds, with their private fields and their sharing. It never shows a difference by itself. */
final class Fingerprint implements Runnable {
  private static final int MOST_OBJECTS = 200, MOST_OF_ALL = 100_000, MOST_ELEMENTS = 4_000_000;
  /** The instance fields that the program declares, in the order of their names. */
  static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
    @Override
    protected List<Field> computeValue(Class<?> of) {
      Map<String, Field> all = new TreeMap<>();
      for (Class<?> c = of; c.getClassLoader() != null; c = c.getSuperclass())
        for (Field f : c.getDeclaredFields())
          if (!Modifier.isStatic(f.getModifiers()) && f.trySetAccessible()) all.putIfAbsent(f.getName(), f);
      return new ArrayList<>(all.values());
    }
  };

  private final Map<Object, Integer> numbers = new IdentityHashMap<>();
  private final List<Object> reached = new ArrayList<>();
  private final int most;
  private long hash = 1;
  private boolean hasEnded;

  private Fingerprint(List<Object> roots, int most) {
    this.most = most;
    for (Object root : roots) add(root);
    Probes.runAside(this);
  }

  /** Hashes the nearest objects, and the first elements of each container. */
  static long of(List<Object> roots) {
    return new Fingerprint(roots, MOST_OBJECTS).hash;
  }

  /** Returns the objects that `of` reads. */
  static Set<Object> reachedFrom(Object root) {
    return new Fingerprint(Collections.singletonList(root), MOST_OBJECTS).numbers.keySet();
  }

  /** Hashes all objects and elements. Returns 0 if they are too many. */
  static long ofAll(List<Object> roots) {
    Fingerprint all = new Fingerprint(roots, MOST_OF_ALL);
    return all.hasEnded && all.reached.size() < MOST_OF_ALL ? all.hash : 0;
  }

  static long mixed(long hash, long more) {
    return Long.rotateLeft((hash + more + 1) * 0x9e3779b97f4a7c15L, 29) * 0xbf58476d1ce4e5b9L;
  }

  private void add(Object o) {
    if (o instanceof Integer || o instanceof Boolean) {
      hash = mixed(hash, o.hashCode());
    } else if (o instanceof Enum<?> || Contents.isPlain(o)) {
      hash = mixed(hash, (o instanceof Enum<?> constant ? constant.name() : String.valueOf(o)).hashCode());
    } else if (reached.size() < most) {
      if (numbers.putIfAbsent(o, reached.size()) == null) reached.add(o);
      hash = mixed(~hash, numbers.get(o));
    }
  }

  /** An array of primitives needs no copy, so it may have any length. */
  private void addNumbers(Object array) {
    add(java.lang.reflect.Array.getLength(array));
    if (array instanceof boolean[] all) for (boolean one : all) hash = mixed(hash, one ? 1 : 0);
    if (array instanceof byte[] all) for (byte one : all) hash = mixed(hash, one);
    if (array instanceof char[] all) for (char one : all) hash = mixed(hash, one);
    if (array instanceof short[] all) for (short one : all) hash = mixed(hash, one);
    if (array instanceof int[] all) for (int one : all) hash = mixed(hash, one);
    if (array instanceof long[] all) for (long one : all) hash = mixed(hash, one);
    if (array instanceof float[] all) for (float one : all) hash = mixed(hash, Float.floatToIntBits(one));
    if (array instanceof double[] all) for (double one : all) hash = mixed(hash, Double.doubleToLongBits(one));
  }

  @Override
  public void run() {
    for (int n = 0; n < reached.size(); n++) {
      Object o = reached.get(n);
      try {
        if (most == MOST_OF_ALL && o.getClass().isArray() && o.getClass().getComponentType().isPrimitive()) {
          addNumbers(o);
          continue;
        }
        Contents contents = most == MOST_OF_ALL ? Contents.of(o, MOST_ELEMENTS) : Contents.of(o);
        if (contents == null) {
          for (Field f : FIELDS.get(o.getClass())) add(f.get(o));
        } else {
          if (most == MOST_OF_ALL && contents.size() > MOST_ELEMENTS) return;
          add(contents.size());
          for (Object element : contents.elements()) add(element);
        }
      } catch (IllegalAccessException | RuntimeException | LinkageError unreadable) {
        add(null);
      }
    }
    hasEnded = true;
  }
}
