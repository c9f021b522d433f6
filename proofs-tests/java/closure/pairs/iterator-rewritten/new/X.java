import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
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
        return new InOrder<>(root);
    }

    private static final class InOrder<K> implements Iterator<K> {
        private final Deque<Node<K>> path = new ArrayDeque<>();
        InOrder(Node<K> root) {
            descend(root);
        }
        private void descend(Node<K> n) {
            for (; n != null; n = n.left) path.push(n);
        }
        public boolean hasNext() {
            return !path.isEmpty();
        }
        public K next() {
            if (path.isEmpty()) throw new NoSuchElementException();
            Node<K> n = path.pop();
            descend(n.right);
            return n.key;
        }
    }
}
