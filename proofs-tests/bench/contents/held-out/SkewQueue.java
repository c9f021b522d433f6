import java.util.NoSuchElementException;

/** A priority queue of ints in a skew heap. The smallest comes first. */
public class SkewQueue {
    private static class HeapNode {
        final int priority;
        HeapNode left;
        HeapNode right;

        HeapNode(int priority) {
            this.priority = priority;
        }
    }

    private HeapNode top;

    public void insert(int priority) {
        top = merge(top, new HeapNode(priority));
    }

    public int findMin() {
        if (top == null)
            throw new NoSuchElementException("empty heap");
        return top.priority;
    }

    public int deleteMin() {
        int min = findMin();
        top = merge(top.left, top.right);
        return min;
    }

    public boolean isEmpty() {
        return top == null;
    }

    public void clear() {
        top = null;
    }

    private static HeapNode merge(HeapNode a, HeapNode b) {
        if (a == null)
            return b;
        if (b == null)
            return a;
        if (b.priority < a.priority)
            return merge(b, a);
        HeapNode merged = merge(a.right, b);
        a.right = a.left;
        a.left = merged;
        return a;
    }

    private boolean repOk() {
        return isHeap(top);
    }

    private static boolean isHeap(HeapNode n) {
        if (n == null)
            return true;
        if (n.left != null && n.left.priority < n.priority)
            return false;
        if (n.right != null && n.right.priority < n.priority)
            return false;
        return isHeap(n.left) && isHeap(n.right);
    }
}
