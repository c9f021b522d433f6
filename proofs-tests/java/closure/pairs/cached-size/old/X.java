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

    public void add(E e) {
        head = new Node<>(e, head);
    }

    public int removeEvery(E e) {
        int removed = 0;
        Node<E> prev = null;
        for (Node<E> n = head; n != null; n = n.next) {
            if (!n.item.equals(e)) {
                prev = n;
                continue;
            }
            if (prev == null) head = n.next;
            else prev.next = n.next;
            removed++;
        }
        return removed;
    }

    public int count(E e) {
        int c = 0;
        for (Node<E> n = head; n != null; n = n.next) {
            if (n.item.equals(e)) c++;
        }
        return c;
    }

    public void clear() {
        head = null;
    }

    public int size() {
        int c = 0;
        for (Node<E> n = head; n != null; n = n.next) c++;
        return c;
    }

    public boolean isEmpty() {
        return head == null;
    }
}
