public class X<K extends Comparable<K>> {
    private static final class Node<K> {
        K key;
        Node<K> left, right;
        Node(K key) {
            this.key = key;
        }
    }

    private Node<K> root;
    private int size;

    public boolean add(K key) {
        int before = size;
        root = add(root, key);
        return size != before;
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

    public boolean contains(K key) {
        return contains(root, key);
    }

    private boolean contains(Node<K> n, K key) {
        if (n == null) return false;
        int c = key.compareTo(n.key);
        return c == 0 || contains(c < 0 ? n.left : n.right, key);
    }

    public K pollMin() {
        if (root == null) return null;
        K min = min(root);
        root = dropMin(root);
        size--;
        return min;
    }

    private K min(Node<K> n) {
        return n.left == null ? n.key : min(n.left);
    }

    private Node<K> dropMin(Node<K> n) {
        if (n.left == null) return n.right;
        n.left = dropMin(n.left);
        return n;
    }

    public int size() {
        return size;
    }
}
