public class X<E> {
    private static final class Node<E> {
        E item;
        Node<E> next;
        Node(E item, Node<E> next) {
            this.item = item;
            this.next = next;
        }
    }

    private Node<E> undo, redo;
    private E current;

    public void set(E e) {
        if (current != null) undo = new Node<>(current, undo);
        current = e;
        redo = null;
    }

    public boolean undo() {
        if (undo == null) return false;
        redo = new Node<>(current, redo);
        current = undo.item;
        undo = undo.next;
        return true;
    }

    public boolean redo() {
        if (redo == null) return false;
        undo = new Node<>(current, undo);
        current = redo.item;
        redo = redo.next;
        return true;
    }

    public E current() {
        return current;
    }

    public boolean canUndo() {
        return undo != null;
    }

    public boolean canRedo() {
        return redo != null;
    }
}
