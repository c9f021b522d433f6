import java.util.NoSuchElementException;

public class TailQueue<E> {
  private static final class Node<E> {
    E item;
    Node<E> next;
  }

  private Node<E> head, tail;
  private int size;

  public int size() {
    return size;
  }

  public void offer(E item) {
    Node<E> node = new Node<>();
    node.item = item;
    if (tail == null) head = node;
    else tail.next = node;
    tail = node;
    size++;
  }

  public E poll() {
    if (head == null) throw new NoSuchElementException();
    E item = head.item;
    head = head.next;
    if (head == null) tail = null;
    size--;
    return item;
  }

  public void clear() {
    head = tail = null;
    size = 0;
  }

  boolean repOK() {
    int count = 0;
    Node<E> last = null;
    for (Node<E> at = head; at != null; at = at.next) {
      last = at;
      if (++count > size) return false;
    }
    return count == size && last == tail;
  }
}
