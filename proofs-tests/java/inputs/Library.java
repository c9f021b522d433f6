// hasRed violation 16; sameEnum safe; anyEnums violation 24; pooled safe; ownPool violation 32; weak safe; asked inconclusive; own safe; cleared violation 42; told violation 46; counted safe; again violation 68
import java.lang.ref.WeakReference;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Enums that the program sees as objects, the pool of strings, weak references, arrays as objects. */
class Library {
  enum Colour { GREEN, RED }

  enum Size { SMALL }

  static void hasRed(List<Colour> all) {
    if (all == null) return;
    // The list compares objects.
    assert !all.contains(Colour.RED);
  }

  static <E extends Enum<E>> int sameEnum(E a, E b) {
    return a == null || b == null ? 0 : a.compareTo(b);
  }

  @SuppressWarnings({"rawtypes", "unchecked"}) static <E extends Enum> int anyEnums(E a, E b) {
    return a == null || b == null ? 0 : a.compareTo(b);
  }

  static void pooled(String s) {
    if (s != null) assert (s.intern() == "ab") == s.equals("ab");
  }

  static void ownPool(String s) {
    if (s != null) assert s.intern() != "ab";
  }

  static void weak(int[] a) {
    assert !(new WeakReference<Object>(a).get() instanceof String);
  }

  static int cleared(int[] a) {
    WeakReference<int[]> w = new WeakReference<>(a);
    w.clear();
    return w.get().length;
  }

  static void told(int[] a) {
    if (a != null) throw new IllegalArgumentException("not " + a);
  }

  static void counted() {
    Object one = new Object();
    Set<Object> seen = new HashSet<>();
    assert seen.add(one) && seen.add(new int[0]) && !seen.add(one);
  }

  /** What a method of the initialiser assigns, later calls may have changed. */
  static class Counter {
    private static int calls;

    static {
      reset();
    }

    private static void reset() {
      calls = 1;
    }

    static void again() {
      assert calls++ == 1;
    }
  }

  /** Others may put anything into the static field, and nothing into the object that is made here. */
  static class Hooks {
    static Runnable last;
    Runnable next;

    static void asked() {
      Runnable nothing = () -> {};
      (last == null ? nothing : last).run();
    }

    static void own() {
      Hooks made = new Hooks();
      made.next = () -> {};
      made.next.run();
    }
  }
}
