// caught safe; letter violation 21; same violation 25; doubled safe; largest violation 33; locked safe; leaked violation 50; elapsed safe; drawn safe; lucky inconclusive; counted safe; given inconclusive; said violation 77; chosen violation 81; asked violation 85; blanks safe; filled safe
import java.util.Arrays;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;

/** Parts of the runtime that differ between its versions, or have models, on unknown input. */
class Everyday {
  private final ReentrantLock lock = new ReentrantLock();
  private int count;

  static char caught(int i) {
    try {
      return "abc".charAt(i);
    } catch (StringIndexOutOfBoundsException e) {
      return ' ';
    }
  }

  static char letter(int i) {
    return "abc".charAt(i);
  }

  static void same(long a, long b) {
    assert !Arrays.equals(new long[] {1, 2, 3, 4, 5, 6, a, 8}, new long[] {1, 2, 3, 4, 5, 6, 7, b});
  }

  static void doubled(int a, int b) {
    assert IntStream.of(a, b).map(n -> n + n).sum() == 2 * (a + b);
  }

  static int largest(int a, int b) {
    return IntStream.of(a, b).filter(n -> n != 5).max().getAsInt();
  }

  void locked() {
    lock.lock();
    try {
      count++;
    } finally {
      lock.unlock();
    }
  }

  void leaked(boolean early) {
    int before = lock.getHoldCount();
    lock.lock();
    if (early) count = 0;
    else lock.unlock();
    assert lock.getHoldCount() == before;
  }

  static void elapsed() {
    long start = System.nanoTime();
    assert System.nanoTime() - start >= 0;
  }

  static void drawn() {
    assert Math.random() < 1;
  }

  static void lucky() {
    assert Math.random() != 0.5;  // no replay meets it
  }

  static void counted(boolean one) {
    ConcurrentHashMap<String, String> map = new ConcurrentHashMap<>();
    map.put(one ? "a" : "b", "c");
    assert map.containsKey("a") == one;
  }

  static Object given(ConcurrentHashMap<String, String> map) {
    return map == null ? null : map.get("a");
  }

  static void said(int n) {
    if (n < 0) throw new IllegalArgumentException("negative: " + n);
  }

  static void chosen(boolean early) {
    throw new IllegalStateException(early ? "early" : "late");
  }

  static void asked() {
    assert heapsum.Any.anyLong() != 7 || heapsum.Any.anyString() == null;
  }

  static int blanks(String text) {
    int found = 0;
    for (int i = 0; text != null && i < text.length(); i++) if (text.charAt(i) == ' ') found++;
    return found;
  }

  static int filled(int n) {
    java.util.List<Integer> all = new java.util.ArrayList<>();
    for (int i = 0; i < n; i++) all.add(i);
    return all.size();
  }
}
