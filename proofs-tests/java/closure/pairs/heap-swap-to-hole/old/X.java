import java.util.Arrays;
import java.util.NoSuchElementException;

public class X {
    private int[] a = new int[4];
    private int n;

    public void add(int v) {
        if (n + 1 == a.length) a = Arrays.copyOf(a, 2 * a.length);
        a[++n] = v;
        for (int k = n; k > 1 && a[k] < a[k / 2]; k /= 2) swap(k, k / 2);
    }

    public int min() {
        if (n == 0) throw new NoSuchElementException();
        return a[1];
    }

    public int removeMin() {
        int min = min();
        swap(1, n--);
        sink(1);
        return min;
    }

    private void sink(int k) {
        int least = k;
        if (2 * k <= n && a[2 * k] < a[least]) least = 2 * k;
        if (2 * k + 1 <= n && a[2 * k + 1] < a[least]) least = 2 * k + 1;
        if (least != k) {
            swap(k, least);
            sink(least);
        }
    }

    private void swap(int i, int j) {
        int t = a[i];
        a[i] = a[j];
        a[j] = t;
    }

    public int size() {
        return n;
    }
}
