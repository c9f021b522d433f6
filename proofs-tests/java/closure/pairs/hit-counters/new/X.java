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

    private static final class Stats {
        long hits, misses;
        void record(boolean hit) {
            if (hit) hits++;
            else misses++;
        }
    }

    private Entry<K, V> head;
    private Stats stats = new Stats();

    private Entry<K, V> find(K key) {
        Entry<K, V> e = head;
        while (e != null && !e.key.equals(key)) e = e.next;
        return e;
    }

    public void put(K key, V value) {
        Entry<K, V> e = find(key);
        if (e == null) head = new Entry<>(key, value, head);
        else e.value = value;
    }

    public V get(K key) {
        Entry<K, V> e = find(key);
        stats.record(e != null);
        return e == null ? null : e.value;
    }

    public long hits() {
        return stats.hits;
    }

    public long misses() {
        return stats.misses;
    }

    public void resetStats() {
        stats = new Stats();
    }
}
