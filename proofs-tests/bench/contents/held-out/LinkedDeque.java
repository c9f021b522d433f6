import java.util.NoSuchElementException;

/** A double-ended queue in a doubly linked list. */
public class LinkedDeque<E> {
    private static final class Link<E> {
        final E element;
        Link<E> prev;
        Link<E> next;

        Link(Link<E> prev, E element, Link<E> next) {
            this.prev = prev;
            this.element = element;
            this.next = next;
        }
    }

    private Link<E> head;
    private Link<E> tail;
    private int size;

    public void addFirst(E e) {
        Link<E> link = new Link<>(null, e, head);
        if (head == null) {
            tail = link;
        } else {
            head.prev = link;
        }
        head = link;
        size++;
    }

    public void addLast(E e) {
        Link<E> link = new Link<>(tail, e, null);
        if (tail == null) {
            head = link;
        } else {
            tail.next = link;
        }
        tail = link;
        size++;
    }

    public E removeFirst() {
        if (head == null) {
            throw new NoSuchElementException();
        }
        return unlink(head);
    }

    public E removeLast() {
        if (tail == null) {
            throw new NoSuchElementException();
        }
        return unlink(tail);
    }

    public E peekFirst() {
        return head == null ? null : head.element;
    }

    public E peekLast() {
        return tail == null ? null : tail.element;
    }

    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    private E unlink(Link<E> link) {
        if (link.prev == null) {
            head = link.next;
        } else {
            link.prev.next = link.next;
        }
        if (link.next == null) {
            tail = link.prev;
        } else {
            link.next.prev = link.prev;
        }
        size--;
        return link.element;
    }

    boolean repOK() {
        int count = 0;
        Link<E> before = null;
        for (Link<E> link = head; link != null; link = link.next) {
            if (link.prev != before) {
                return false;
            }
            before = link;
            count++;
        }
        return before == tail && count == size;
    }
}
