/** A map from ints to strings in an AVL tree. */
public class AvlDictionary {
    private static final class Entry {
        final int key;
        String value;
        int height = 1;
        Entry left;
        Entry right;

        Entry(int key, String value) {
            this.key = key;
            this.value = value;
        }
    }

    private Entry root;

    public String get(int key) {
        Entry e = find(key);
        return e == null ? null : e.value;
    }

    public boolean containsKey(int key) {
        return find(key) != null;
    }

    public void put(int key, String value) {
        root = put(root, key, value);
    }

    public boolean isEmpty() {
        return root == null;
    }

    public void clear() {
        root = null;
    }

    private Entry find(int key) {
        Entry e = root;
        while (e != null && e.key != key) {
            e = key < e.key ? e.left : e.right;
        }
        return e;
    }

    private Entry put(Entry e, int key, String value) {
        if (e == null) {
            return new Entry(key, value);
        }
        if (key < e.key) {
            e.left = put(e.left, key, value);
        } else if (key > e.key) {
            e.right = put(e.right, key, value);
        } else {
            e.value = value;
            return e;
        }
        return rebalance(e);
    }

    private Entry rebalance(Entry e) {
        update(e);
        int balance = height(e.left) - height(e.right);
        if (balance > 1) {
            if (height(e.left.left) < height(e.left.right)) {
                e.left = rotateLeft(e.left);
            }
            return rotateRight(e);
        }
        if (balance < -1) {
            if (height(e.right.right) < height(e.right.left)) {
                e.right = rotateRight(e.right);
            }
            return rotateLeft(e);
        }
        return e;
    }

    private Entry rotateRight(Entry y) {
        Entry x = y.left;
        y.left = x.right;
        x.right = y;
        update(y);
        update(x);
        return x;
    }

    private Entry rotateLeft(Entry x) {
        Entry y = x.right;
        x.right = y.left;
        y.left = x;
        update(x);
        update(y);
        return y;
    }

    private static int height(Entry e) {
        return e == null ? 0 : e.height;
    }

    private static void update(Entry e) {
        e.height = 1 + Math.max(height(e.left), height(e.right));
    }

    boolean checkInvariants() {
        return ordered(root, null, null) && balanced(root);
    }

    private static boolean ordered(Entry e, Integer low, Integer high) {
        if (e == null) {
            return true;
        }
        if (low != null && e.key <= low || high != null && e.key >= high) {
            return false;
        }
        return ordered(e.left, low, e.key) && ordered(e.right, e.key, high);
    }

    private static boolean balanced(Entry e) {
        if (e == null) {
            return true;
        }
        int l = height(e.left);
        int r = height(e.right);
        return e.height == 1 + Math.max(l, r) && Math.abs(l - r) <= 1 && balanced(e.left) && balanced(e.right);
    }
}
