public class ChainedMap<K, V> {
  private static final class Entry<K, V> {
    K key;
    V value;
    Entry<K, V> next;
  }

  @SuppressWarnings({"unchecked", "rawtypes"})
  private final Entry<K, V>[] table = new Entry[4];

  private int size;

  private int bucket(Object key) {
    return key.hashCode() & (table.length - 1);
  }

  public int size() {
    return size;
  }

  public void put(K key, V value) {
    int at = bucket(key);
    for (Entry<K, V> e = table[at]; e != null; e = e.next)
      if (e.key.equals(key)) {
        e.value = value;
        return;
      }
    Entry<K, V> e = new Entry<>();
    e.key = key;
    e.value = value;
    e.next = table[at];
    table[at] = e;
    size++;
  }

  public boolean remove(K key) {
    int at = bucket(key);
    Entry<K, V> before = null;
    for (Entry<K, V> e = table[at]; e != null; before = e, e = e.next)
      if (e.key.equals(key)) {
        if (before == null) table[at] = e.next;
        else before.next = e.next;
        size--;
        return true;
      }
    return false;
  }

  boolean repOK() {
    int count = 0;
    for (int i = 0; i < table.length; i++)
      for (Entry<K, V> e = table[i]; e != null; e = e.next)
        if (++count > size || e.key == null || bucket(e.key) != i) return false;
    return count == size;
  }
}
