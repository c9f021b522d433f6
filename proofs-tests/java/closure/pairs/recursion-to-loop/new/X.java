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
        Node<K> parent = null;
        int c = 0;
        for (Node<K> n = root; n != null; n = c < 0 ? n.left : n.right) {
            c = key.compareTo(n.key);
            if (c == 0) return false;
            parent = n;
        }
        Node<K> fresh = new Node<>(key);
        if (parent == null) root = fresh;
        else if (c < 0) parent.left = fresh;
        else parent.right = fresh;
        size++;
        return true;
    }

    public boolean contains(K key) {
        Node<K> n = root;
        while (n != null) {
            int c = key.compareTo(n.key);
            if (c == 0) return true;
            n = c < 0 ? n.left : n.right;
        }
        return false;
    }

    public K pollMin() {
        if (root == null) return null;
        Node<K> parent = null, n = root;
        while (n.left != null) {
            parent = n;
            n = n.left;
        }
        if (parent == null) root = n.right;
        else parent.left = n.right;
        size--;
        return n.key;
    }

    public int size() {
        return size;
    }
}
