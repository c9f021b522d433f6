public class X<E> {
    private static final class Node<E> {
        E item;
        Node<E> next;
        Node(E item, Node<E> next) {
            this.item = item;
            this.next = next;
        }
    }

    private Node<E> top;
    private int depth;

    public void push(E e) {
        top = new Node<>(e, top);
        depth++;
    }

    public E pop() {
        if (top == null) throw new IllegalStateException("empty");
        E e = top.item;
        top = top.next;
        depth--;
        return e;
    }

    public E peek() {
        return top == null ? null : top.item;
    }

    public int depth() {
        return depth;
    }

    public String toString() {
        String s = "Stack(" + depth + ")[";
        for (Node<E> n = top; n != null; n = n.next) {
            s += n.item;
            if (n.next != null) s += ", ";
        }
        return s + "]";
    }
}
