import java.util.Arrays;

public class X<E> {
    private final Object[] slots = new Object[CAPACITY + 1];
    private int head, tail;
    private static final int CAPACITY = 3;

    public int capacity() {
        return CAPACITY;
    }

    public boolean isEmpty() {
        return size() == 0;
    }

    @SuppressWarnings("unchecked") public E get(int i) {
        if (i < 0 || i >= size()) throw new IndexOutOfBoundsException();
        return (E) slots[(head + i) % slots.length];
    }

    public int size() {
        return tail >= head ? tail - head : tail + slots.length - head;
    }

    public E add(E e) {
        E dropped = after(tail) == head ? poll() : null;
        slots[tail] = e;
        tail = after(tail);
        return dropped;
    }

    public E poll() {
        if (head == tail) return null;
        E e = get(0);
        slots[head] = null;
        head = after(head);
        return e;
    }

    public void clear() {
        Arrays.fill(slots, null);
        head = tail = 0;
    }

    private int after(int i) {
        return i + 1 == slots.length ? 0 : i + 1;
    }
}
