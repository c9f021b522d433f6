import java.util.*;
import java.util.function.*;

// The program implements each interface itself, and also stores objects of the JDK that have it.
class Functions {
  private static final class Ties implements Comparator<String> {
    @Override public int compare(String a, String b) { return 0; }
  }

  private static final class Always implements Predicate<String> {
    @Override public boolean test(String s) { return true; }
  }

  private static final class Unhashable {
    @Override public int hashCode() { return 1 / size; }
    int size;
  }

  interface Job { void run(); }

  private static final class Idle implements Job {
    @Override public void run() {}
  }

  private Comparator<String> order, fallback, own;
  private final ArrayList<Predicate<String>> filters = new ArrayList<>();
  private final TreeSet<String> sorted = new TreeSet<>(Comparator.reverseOrder());
  private Object tag;
  private Job job = new Idle();

  void choose() {
    order = Comparator.naturalOrder();
    fallback = Objects.requireNonNullElse(null, String.CASE_INSENSITIVE_ORDER);
    own = new Ties();
    filters.add(new Always().negate());
    tag = new Unhashable();
    List<String> fixed = List.of();
    job = () -> { if (fixed != null) fixed.clear(); };
  }

  Object swap(Object next) { Object old = tag; tag = next; return old; }

  boolean uncalled() { return order != new Ties(); }

  int onlyOwn() { return (own == null ? new Ties() : own).compare(null, "a"); }

  int fieldOpen() { return (order == null ? new Ties() : order).compare(null, "a"); }

  int passedOnOpen() { return (fallback == null ? new Ties() : fallback).compare(null, "a"); }

  void elementOpen() { assert (filters.isEmpty() || filters.get(0) == null ? new Always() : filters.get(0)).test("a"); }

  int ofSetOpen() { return sorted.comparator() == null ? new Ties().compare(null, "a") : sorted.comparator().compare(null, "a"); }

  int objectWrong() { return Objects.hashCode(tag); }

  void capturedOpen() { job.run(); }
}
