import java.util.NoSuchElementException;

public class X<E extends Comparable<E>> extends Chain<E> {
    public void insert(E e) {
        Node<E> before = null;
        for (Node<E> p = head; p != null && e.compareTo(p.item) >= 0; p = p.next) {
            before = p;
        }
        linkAfter(before, e);
    }
}

abstract class Chain<E extends Comparable<E>> {
    static final class Node<E> {
        E item;
        Node<E> next;
        Node(E item, Node<E> next) {
            this.item = item;
            this.next = next;
        }
    }

    Node<E> head;
    private int size;

    final void linkAfter(Node<E> before, E e) {
        if (before == null) head = new Node<>(e, head);
        else before.next = new Node<>(e, before.next);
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
