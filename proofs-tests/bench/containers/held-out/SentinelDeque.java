import java.util.NoSuchElementException;

public class SentinelDeque<E> {
  private static final class Node<E> {
    E item;
    Node<E> prev = this, next = this;
  }

  private final Node<E> end = new Node<>();
  private int size;

  public int size() {
    return size;
  }

  public void addFirst(E item) {
    linkAfter(end, item);
  }

  public void addLast(E item) {
    linkAfter(end.prev, item);
  }

  public E removeLast() {
    if (size == 0) throw new NoSuchElementException();
    Node<E> last = end.prev;
    last.prev.next = end;
    end.prev = last.prev;
    size--;
    return last.item;
  }

  private void linkAfter(Node<E> before, E item) {
    Node<E> node = new Node<>();
    node.item = item;
    node.prev = before;
    node.next = before.next;
    before.next.prev = node;
    before.next = node;
    size++;
  }

  boolean repOK() {
    Node<E> at = end;
    for (int i = 0; i <= size; i++) {
      if (at.next == null || at.next.prev != at) return false;
      at = at.next;
      if (at == end) return i == size;
    }
    return false;
  }
}
