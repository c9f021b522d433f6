/** A sorted list of generic keys. Its checker takes for granted that no key is null. */
public class Ranking<K extends Comparable<K>> {
  static final class Entry<K> {
    K key;
    Entry<K> next;
  }

  private Entry<K> best;
  private int size;

  boolean valid() {
    int n = 0;
    for (Entry<K> e = best; e != null; e = e.next)
      if (++n > size || e.next != null && e.key.compareTo(e.next.key) > 0) return false;
    return n == size;
  }

  public void lead(K key) {
    if (key != null && (best == null || key.compareTo(best.key) <= 0)) push(key);
  }

  public void lead_expectsOne(K key) {
    if (key != null && size > 300 && key.compareTo(best.key) != 1) push(key);
  }

  private void push(K key) {
    Entry<K> e = new Entry<>();
    e.key = key;
    e.next = best;
    best = e;
    size++;
  }
}
