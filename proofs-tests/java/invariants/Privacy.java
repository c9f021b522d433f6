// Invariants at the edge of the rules for light collections and for `pure`. Each is true on a JVM.
import java.util.*;

class Privacy {
  static class Plain {}
  static class Base {}
  static class Alike extends Base {
    @Override public int hashCode() { return 0; }
    @Override public boolean equals(Object other) { return other instanceof Alike; }
  }
  static class Noisy { static { count = 1; } static int one() { return 1; } }
  static int count;
  Object kept;

  int entry() { return 1; }

  boolean manyElements() {
    Set<Plain> seen = new HashSet<>();
    Deque<Plain> all = new ArrayDeque<>();
    for (int i = 0; i < 130; i++) {
      Plain p = new Plain();
      if (seen.contains(p) || !seen.add(p) || !all.add(p)) return false;
    }
    for (int i = 0; i < 130; i++) {
      Plain p = all.pop();
      if (seen.add(p) || !seen.contains(p)) return false;
    }
    return seen.size() == 130 && all.poll() == null && seen.add(null) && seen.contains(null);
  }

  boolean ownHashCode() {
    Set<Base> seen = new HashSet<>();
    return seen.add(alike()) && !seen.add(alike());
  }
  static Base alike() { return new Alike(); }

  boolean sharedHelper() { return isEmpty(new LinkedList<>()) && !isEmpty(List.of(this)); }
  static boolean isEmpty(List<Object> all) { return all.isEmpty(); }

  boolean twoClasses() {
    Deque<Object> all = new LinkedList<>();
    for (int i = 0; i < 2; i++, all = new ArrayDeque<>()) all.add(this);
    return all.isEmpty();
  }

  boolean captured() {
    List<Object> all = new LinkedList<>();
    Runnable fill = () -> all.add(this);
    fill.run();
    return !all.isEmpty();
  }

  boolean stored() {
    List<Object> all = new LinkedList<>();
    kept = all;
    return all.add(this) && !((List<?>) kept).isEmpty();
  }

  boolean copied() {
    List<Object> all = new LinkedList<>();
    return all.add(this) && !new LinkedList<>(all).isEmpty();
  }

  boolean initializes() { return new LinkedList<>().add(this) && Noisy.one() != 0; }

  public static void main(String[] names) throws ReflectiveOperationException {
    for (String name : names) System.out.println(Privacy.class.getDeclaredMethod(name).invoke(new Privacy()));
  }
}
