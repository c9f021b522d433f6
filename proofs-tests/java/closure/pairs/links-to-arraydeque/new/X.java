import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;

public class X<E> {
    private final Deque<E> items = new ArrayDeque<>();
    private final int limit;

    public X(int limit) {
        if (limit < 1) throw new IllegalArgumentException("limit");
        this.limit = limit;
    }

    public boolean isFull() {
        return size() == limit;
    }

    public boolean offer(E e) {
        Objects.requireNonNull(e);
        if (isFull()) return false;
        items.addLast(e);
        return true;
    }

    public E take() {
        return items.removeFirst();
    }

    public E peek() {
        return items.peekFirst();
    }

    public boolean contains(E e) {
        return items.contains(e);
    }

    public int size() {
        return items.size();
    }

    public void clear() {
        items.clear();
    }
}
