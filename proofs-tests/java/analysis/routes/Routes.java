// SPDX-License-Identifier: Apache-2.0
import java.io.*;
import java.util.*;
import java.util.concurrent.atomic.*;
import java.util.function.*;
import java.util.stream.*;

/** Each method has one call by which the JDK runs code of the program. The objects are built elsewhere. */
public class Routes {
  static int count;

  static class Key implements Comparable<Key> {
    public int compareTo(Key o) { return count++; }
    public boolean equals(Object o) { return ++count < 0; }
    public int hashCode() { count++; return 0; }
    public String toString() { return "" + count++; }
  }
  static class Hashed { public int hashCode() { return count++; } }
  static class Text implements CharSequence {
    public int length() { return 1; }
    public char charAt(int n) { count++; return 'a'; }
    public CharSequence subSequence(int a, int b) { return this; }
    public String toString() { return "a"; }
  }
  static class Once implements Iterator<Object> {
    boolean isDone;
    public boolean hasNext() { return !isDone; }
    public Object next() { isDone = true; return "a"; }
  }
  static class Bag extends AbstractCollection<Object> {
    public int size() { return 1; }
    public Iterator<Object> iterator() { return new Once(); }
  }
  static class Cache extends LinkedHashMap<String, Object> {
    protected boolean removeEldestEntry(Map.Entry<String, Object> e) { return ++count < 0; }
  }
  static class Quiet extends RuntimeException { public Throwable fillInStackTrace() { count++; return this; } }
  static class Dice extends Random { public void setSeed(long seed) { count++; } }
  static class Late { static int n = count++; static int get() { return n; } }
  static class Job implements Runnable { public void run() { count++; } }
  record Pair(Object left, Object right) {}
  interface Step { void on(); }

  final Object key = new Key(), hashed = new Hashed(), bag = new Bag(), pair = new Pair(key, key), twin = new Pair(new Key(), key);
  final CharSequence text = new Text();
  final List<Key> keys = new ArrayList<>(List.of(new Key(), new Key()));
  final Object[] array = keys.toArray();
  final Collection<Object> view = Collections.unmodifiableCollection(new Bag());
  final Set<Object> set = new HashSet<>();
  final Map<String, Object> sorted = new TreeMap<>(Comparator.comparing(s -> count++)), cache = new Cache();
  final Queue<Object> byText = new PriorityQueue<>(Comparator.comparing(Object::toString));
  final PrintStream out = new PrintStream(new OutputStream() { public void write(int b) { count++; } });
  final Iterator<Integer> lazy = Stream.generate(() -> count++).iterator();
  final Iterator<Object> drained = StreamSupport.stream(Spliterators.spliteratorUnknownSize(new Once(), 0), false).iterator();
  final Stream<Key> distinct = keys.stream().distinct();
  final Runnable job = new Job();
  final Step step = job::run;
  final Runnable chained = step::on;
  final List<Runnable> jobs = List.of(job);
  final Consumer<Runnable> runner = Runnable::run;
  final IntSupplier late = Late::get;
  final IntUnaryOperator next = n -> count++;
  final Predicate<Object> isKey = Predicate.isEqual(key);
  final Iterable<Object> iterable = Once::new;
  final AtomicInteger atomic = new AtomicInteger();
  final Throwable cause = new Error() { public String toString() { return "" + count++; } };

  Object printed() { return String.valueOf(keys); }
  Object printedByHash() { return hashed.toString(); }
  Object printedByIterator() { return bag.toString(); }
  Object formatted() { return String.format("%s", key); }
  Object joined() { return String.join("", text); }
  Object searched() { return "a".contains(text); }
  Object added() { return set.add(key); }
  Object found() { return keys.contains(key); }
  Object equal() { return pair.equals(twin); }
  Object hash() { return Arrays.hashCode(array); }
  Object copied() { return new ArrayList<>(view); }
  Object put() { return sorted.put("a", ""); }
  Object evicted() { return cache.put("a", ""); }
  Object queued() { return byText.add(key); }
  Object pulled() { return lazy.next(); }
  Object drain() { return drained.hasNext(); }
  Object counted() { return distinct.toArray(); }
  Object thrown() { return new Quiet(); }
  Object wrapped() { return new Error(cause); }
  Object seeded() { return new Dice(); }
  Object initialized() { return late.getAsInt(); }
  Object updated() { return atomic.updateAndGet(next); }
  Object tested() { return isKey.test(""); }
  void sort() { Collections.sort(keys); }
  void write() { out.print("a"); }
  void chain() { chained.run(); }
  void runAll() { jobs.forEach(runner); }
  void visit() { iterable.forEach(o -> count++); }
}
