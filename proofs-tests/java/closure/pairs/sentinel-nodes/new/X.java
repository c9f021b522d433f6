public class X<E> {
    private static final class Node<E> {
        E item;
        Node<E> prev = this, next = this;
    }

    private final Node<E> ring = new Node<>();
    private int size;

    public void addFirst(E e) {
        linkAfter(ring, e);
    }

    public void addLast(E e) {
        linkAfter(ring.prev, e);
    }

    public E pollFirst() {
        return size == 0 ? null : unlink(ring.next);
    }

    public E pollLast() {
        return size == 0 ? null : unlink(ring.prev);
    }

    public boolean remove(E e) {
        for (Node<E> n = ring.next; n != ring; n = n.next) {
            if (n.item.equals(e)) {
                unlink(n);
                return true;
            }
        }
        return false;
    }

    private void linkAfter(Node<E> at, E e) {
        Node<E> n = new Node<>();
        n.item = e;
        n.prev = at;
        n.next = at.next;
        at.next.prev = n;
        at.next = n;
        size++;
    }

    private E unlink(Node<E> n) {
        n.prev.next = n.next;
        n.next.prev = n.prev;
        size--;
        return n.item;
    }

    public int size() {
        return size;
    }
}
