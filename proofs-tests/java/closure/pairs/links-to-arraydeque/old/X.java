import java.util.NoSuchElementException;
import java.util.Objects;

public class X<E> {
    private static final class Node<E> {
        E item;
        Node<E> next;
        Node(E item, Node<E> next) {
            this.item = item;
            this.next = next;
        }
    }

    private Node<E> first, last;
    private int n;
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
        Node<E> node = new Node<>(e, null);
        if (last == null) first = node;
        else last.next = node;
        last = node;
        n++;
        return true;
    }

    public E take() {
        if (first == null) throw new NoSuchElementException();
        E e = first.item;
        first = first.next;
        if (first == null) last = null;
        n--;
        return e;
    }

    public E peek() {
        return first == null ? null : first.item;
    }

    public boolean contains(E e) {
        for (Node<E> p = first; p != null; p = p.next) {
            if (e.equals(p.item)) return true;
        }
        return false;
    }

    public int size() {
        return n;
    }

    public void clear() {
        first = last = null;
        n = 0;
    }
}
