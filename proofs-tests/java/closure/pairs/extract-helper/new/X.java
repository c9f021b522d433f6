public class X<E> {
    private final Pile<E> undo = new Pile<>(), redo = new Pile<>();
    private E current;

    public void set(E e) {
        if (current != null) undo.push(current);
        current = e;
        redo.clear();
    }

    public boolean undo() {
        return step(undo, redo);
    }

    public boolean redo() {
        return step(redo, undo);
    }

    private boolean step(Pile<E> from, Pile<E> to) {
        if (from.isEmpty()) return false;
        to.push(current);
        current = from.pop();
        return true;
    }

    public E current() {
        return current;
    }

    public boolean canUndo() {
        return !undo.isEmpty();
    }

    public boolean canRedo() {
        return !redo.isEmpty();
    }
}

final class Pile<E> {
    private static final class Node<E> {
        E item;
        Node<E> next;
        Node(E item, Node<E> next) {
            this.item = item;
            this.next = next;
        }
    }

    private Node<E> top;

    void push(E e) {
        top = new Node<>(e, top);
    }

    E pop() {
        E e = top.item;
        top = top.next;
        return e;
    }

    boolean isEmpty() {
        return top == null;
    }

    void clear() {
        top = null;
    }
}
