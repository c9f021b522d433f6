import java.util.Arrays;
import java.util.NoSuchElementException;

public class X {
    private int[] heap = new int[4];
    private int n;

    public void add(int v) {
        if (n == heap.length) heap = Arrays.copyOf(heap, 2 * n);
        int hole = n++;
        while (hole > 0) {
            int parent = (hole - 1) >>> 1;
            if (heap[parent] <= v) break;
            heap[hole] = heap[parent];
            hole = parent;
        }
        heap[hole] = v;
    }

    public int min() {
        if (n == 0) throw new NoSuchElementException();
        return heap[0];
    }

    public int removeMin() {
        int min = min();
        int v = heap[--n];
        int hole = 0;
        for (int child = 1; child < n; child = 2 * hole + 1) {
            if (child + 1 < n && heap[child + 1] < heap[child]) child++;
            if (v <= heap[child]) break;
            heap[hole] = heap[child];
            hole = child;
        }
        heap[hole] = v;
        return min;
    }

    public int size() {
        return n;
    }
}
