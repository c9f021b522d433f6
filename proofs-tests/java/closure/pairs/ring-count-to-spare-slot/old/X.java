public class X<E> {
    private final Object[] slots = new Object[CAPACITY];
    private int head, count;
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
        return count;
    }

    public E add(E e) {
        E dropped = count == CAPACITY ? poll() : null;
        slots[(head + count) % CAPACITY] = e;
        count++;
        return dropped;
    }

    public E poll() {
        if (count == 0) return null;
        E e = get(0);
        slots[head] = null;
        head = (head + 1) % CAPACITY;
        count--;
        return e;
    }

    public void clear() {
        while (count > 0) poll();
    }
}
