/** An ordered symbol table in a binary search tree whose nodes know the sizes of their subtrees. */
public class SymbolTable<K extends Comparable<K>, V> {
    private class Node {
        K key;
        V val;
        Node left, right;
        int count;

        Node(K key, V val) {
            this.key = key;
            this.val = val;
            this.count = 1;
        }
    }

    private Node root;

    public int size() { return size(root); }

    public boolean isEmpty() { return root == null; }

    public boolean containsKey(K key) { return lookup(root, key) != null; }

    public V get(K key) {
        Node x = lookup(root, key);
        return x == null ? null : x.val;
    }

    public void put(K key, V val) {
        if (key == null) throw new IllegalArgumentException("null key");
        root = put(root, key, val);
    }

    public void remove(K key) {
        if (key == null) throw new IllegalArgumentException("null key");
        root = remove(root, key);
    }

    private int size(Node x) { return x == null ? 0 : x.count; }

    private Node lookup(Node x, K key) {
        if (key == null) throw new IllegalArgumentException("null key");
        if (x == null) return null;
        int c = key.compareTo(x.key);
        if (c == 0) return x;
        return lookup(c < 0 ? x.left : x.right, key);
    }

    private Node put(Node x, K key, V val) {
        if (x == null) return new Node(key, val);
        int c = key.compareTo(x.key);
        if (c < 0) x.left = put(x.left, key, val);
        else if (c > 0) x.right = put(x.right, key, val);
        else x.val = val;
        x.count = size(x.left) + size(x.right) + 1;
        return x;
    }

    private Node remove(Node x, K key) {
        if (x == null) return null;
        int c = key.compareTo(x.key);
        if (c < 0) x.left = remove(x.left, key);
        else if (c > 0) x.right = remove(x.right, key);
        else {
            if (x.left == null) return x.right;
            if (x.right == null) return x.left;
            Node m = smallest(x.right);
            x.key = m.key;
            x.val = m.val;
            x.right = removeSmallest(x.right);
        }
        x.count = size(x.left) + size(x.right) + 1;
        return x;
    }

    private Node smallest(Node x) { return x.left == null ? x : smallest(x.left); }

    private Node removeSmallest(Node x) {
        if (x.left == null) return x.right;
        x.left = removeSmallest(x.left);
        x.count--;
        return x;
    }

    private boolean isValid() { return isValid(root, null, null); }

    private boolean isValid(Node x, K lo, K hi) {
        if (x == null) return true;
        if (x.key == null) return false;
        if (lo != null && x.key.compareTo(lo) <= 0) return false;
        if (hi != null && x.key.compareTo(hi) >= 0) return false;
        if (x.count != size(x.left) + size(x.right) + 1) return false;
        return isValid(x.left, lo, x.key) && isValid(x.right, x.key, hi);
    }
}
