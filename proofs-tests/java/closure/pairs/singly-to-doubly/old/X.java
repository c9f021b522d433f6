public class X<E> {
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

    public void add(E e) {
        if (head == null) head = new Node<>(e, null);
        else node(size - 1).next = new Node<>(e, null);
        size++;
    }

    public E get(int i) {
        checkIndex(i);
        return node(i).item;
    }

    public E removeAt(int i) {
        checkIndex(i);
        Node<E> gone;
        if (i == 0) {
            gone = head;
            head = gone.next;
        } else {
            Node<E> before = node(i - 1);
            gone = before.next;
            before.next = gone.next;
        }
        size--;
        return gone.item;
    }

    private Node<E> node(int i) {
        Node<E> n = head;
        while (i-- > 0) n = n.next;
        return n;
    }

    public int size() {
        return size;
    }

    private void checkIndex(int i) {
        if (i < 0 || i >= size) throw new IndexOutOfBoundsException("index " + i);
    }
}
