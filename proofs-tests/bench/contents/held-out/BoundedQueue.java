/** A queue of fixed capacity in a circular array. */
public class BoundedQueue<T> {
    private final Object[] items;
    private int front;
    private int count;

    public BoundedQueue(int capacity) {
        if (capacity <= 0 || capacity > 1000000) throw new IllegalArgumentException("capacity");
        items = new Object[capacity];
    }

    /** Returns false if the queue is full. */
    public boolean offer(T item) {
        if (item == null) throw new NullPointerException();
        if (count == items.length) return false;
        items[(front + count) % items.length] = item;
        count++;
        return true;
    }

    /** Returns null if the queue is empty. */
    @SuppressWarnings("unchecked")
    public T poll() {
        if (count == 0) return null;
        T item = (T) items[front];
        items[front] = null;
        front = (front + 1) % items.length;
        count--;
        return item;
    }

    @SuppressWarnings("unchecked")
    public T peek() {
        return count == 0 ? null : (T) items[front];
    }

    public int size() {
        return count;
    }

    public boolean isEmpty() {
        return count == 0;
    }

    public boolean isFull() {
        return count == items.length;
    }

    private void checkRep() {
        assert items != null && items.length > 0 && items.length <= 1000000;
        assert 0 <= front && front < items.length;
        assert 0 <= count && count <= items.length;
    }
}
