public class X<K, V> {
    private static final class Entry<K, V> {
        final K key;
        V value;
        Entry<K, V> next;
        Entry(K key, V value, Entry<K, V> next) {
            this.key = key;
            this.value = value;
            this.next = next;
        }
    }

    private Entry<K, V> head;
    private long hits, misses;

    public void put(K key, V value) {
        for (Entry<K, V> e = head; e != null; e = e.next) {
            if (e.key.equals(key)) {
                e.value = value;
                return;
            }
        }
        head = new Entry<>(key, value, head);
    }

    public V get(K key) {
        for (Entry<K, V> e = head; e != null; e = e.next) {
            if (e.key.equals(key)) {
                hits++;
                return e.value;
            }
        }
        misses++;
        return null;
    }

    public long hits() {
        return hits;
    }

    public long misses() {
        return misses;
    }

    public void resetStats() {
        hits = 0;
        misses = 0;
    }
}
