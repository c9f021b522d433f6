import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A hash of the objects that a run holds, with their private fields and their sharing. It only guides the search for differences. */
final class Fingerprint implements Runnable {
  private static final int MOST_OBJECTS = 200;
  private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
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
  private long hash = 1;

  static long of(List<Object> roots) {
    Fingerprint all = new Fingerprint();
    for (Object root : roots) all.add(root);
    Probes.runAside(all);
    return all.hash;
  }

  static long mixed(long hash, long more) {
    return Long.rotateLeft((hash + more + 1) * 0x9e3779b97f4a7c15L, 29) * 0xbf58476d1ce4e5b9L;
  }

  private void add(Object o) {
    if (o instanceof Integer || o instanceof Boolean) {
      hash = mixed(hash, o.hashCode());
    } else if (o instanceof Enum<?> || Contents.isPlain(o)) {
      hash = mixed(hash, (o instanceof Enum<?> constant ? constant.name() : String.valueOf(o)).hashCode());
    } else if (reached.size() < MOST_OBJECTS) {
      if (numbers.putIfAbsent(o, reached.size()) == null) reached.add(o);
      hash = mixed(~hash, numbers.get(o));
    }
  }

  @Override
  public void run() {
    for (int n = 0; n < reached.size(); n++) {
      Object o = reached.get(n);
      try {
        Contents contents = Contents.of(o);
        if (contents == null) {
          for (Field f : FIELDS.get(o.getClass())) add(f.get(o));
        } else {
          add(contents.size());
          for (Object element : contents.elements()) add(element);
        }
      } catch (IllegalAccessException | RuntimeException | LinkageError unreadable) {
        add(null);
      }
    }
  }
}
