public class X<E> {
    private static final class Node<E> {
        E item;
        Node<E> prev, next;
        Node(Node<E> prev, E item) {
            this.prev = prev;
            this.item = item;
        }
    }

    private Node<E> head, tail;
    private int size;

    public void add(E e) {
        Node<E> n = new Node<>(tail, e);
        if (tail == null) head = n;
        else tail.next = n;
        tail = n;
        size++;
    }

    public E get(int i) {
        checkIndex(i);
        return node(i).item;
    }

    public E removeAt(int i) {
        checkIndex(i);
        Node<E> n = node(i);
        if (n == head) head = n.next;
        else n.prev.next = n.next;
        if (n == tail) tail = n.prev;
        else n.next.prev = n.prev;
        size--;
        return n.item;
    }

    private Node<E> node(int i) {
        Node<E> n;
        if (i < size / 2) {
            n = head;
            for (int k = 0; k < i; k++) n = n.next;
        } else {
            n = tail;
            for (int k = size - 1; k > i; k--) n = n.prev;
        }
        return n;
    }

    public int size() {
        return size;
    }

    private void checkIndex(int i) {
        if (i < 0 || i >= size) throw new IndexOutOfBoundsException("index " + i);
    }
}
