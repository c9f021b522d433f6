import java.util.NoSuchElementException;

public class X<E extends Comparable<E>> {
    private static final class Node<E> {
        E item;
        Node<E> next;
        Node(E item, Node<E> next) {
            this.item = item;
            this.next = next;
        }
    }

    private Node<E> head;
    private int size;

    public void insert(E e) {
        if (head == null || e.compareTo(head.item) < 0) {
            head = new Node<>(e, head);
        } else {
            Node<E> p = head;
            while (p.next != null && e.compareTo(p.next.item) >= 0) p = p.next;
            p.next = new Node<>(e, p.next);
        }
        size++;
    }

    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return head == null;
    }

    public E first() {
        if (head == null) throw new NoSuchElementException();
        return head.item;
    }

    public E removeFirst() {
        E e = first();
        head = head.next;
        size--;
        return e;
    }
}
