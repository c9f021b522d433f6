import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

public class X<K extends Comparable<K>> implements Iterable<K> {
    private static final class Node<K> {
        K key;
        Node<K> left, right;
        Node(K key) {
            this.key = key;
        }
    }

    private Node<K> root;
    private int size;

    public void add(K key) {
        root = add(root, key);
    }

    private Node<K> add(Node<K> n, K key) {
        if (n == null) {
            size++;
            return new Node<>(key);
        }
        int c = key.compareTo(n.key);
        if (c < 0) n.left = add(n.left, key);
        else if (c > 0) n.right = add(n.right, key);
        return n;
    }

    public int size() {
        return size;
    }

    public Iterator<K> iterator() {
        List<K> keys = new ArrayList<>();
        collect(root, keys);
        return new Iterator<K>() {
            private int at;
            public boolean hasNext() {
                return at < keys.size();
            }
            public K next() {
                if (!hasNext()) throw new NoSuchElementException();
                return keys.get(at++);
            }
        };
    }

    private void collect(Node<K> n, List<K> keys) {
        if (n == null) return;
        collect(n.left, keys);
        keys.add(n.key);
        collect(n.right, keys);
    }
}
