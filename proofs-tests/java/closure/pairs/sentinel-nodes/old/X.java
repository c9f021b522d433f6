public class X<E> {
    private static final class Node<E> {
        E item;
        Node<E> prev, next;
    }

    private Node<E> head, tail;
    private int size;

    public void addFirst(E e) {
        Node<E> n = new Node<>();
        n.item = e;
        n.next = head;
        if (head == null) tail = n;
        else head.prev = n;
        head = n;
        size++;
    }

    public void addLast(E e) {
        Node<E> n = new Node<>();
        n.item = e;
        n.prev = tail;
        if (tail == null) head = n;
        else tail.next = n;
        tail = n;
        size++;
    }

    public E pollFirst() {
        return head == null ? null : unlink(head);
    }

    public E pollLast() {
        return tail == null ? null : unlink(tail);
    }

    public boolean remove(E e) {
        for (Node<E> n = head; n != null; n = n.next) {
            if (n.item.equals(e)) {
                unlink(n);
                return true;
            }
        }
        return false;
    }

    private E unlink(Node<E> n) {
        if (n.prev == null) head = n.next;
        else n.prev.next = n.next;
        if (n.next == null) tail = n.prev;
        else n.next.prev = n.prev;
        size--;
        return n.item;
    }

    public int size() {
        return size;
    }
}
