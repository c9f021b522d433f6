import java.util.NoSuchElementException;

/** A first-in, first-out queue of ints in a singly linked list. */
public class IntQueue {
    private static class Node {
        int item;
        Node next;
    }

    private Node first;
    private Node last;
    private int n;

    public boolean isEmpty() {
        return first == null;
    }

    public int size() {
        return n;
    }

    public int peek() {
        if (isEmpty()) throw new NoSuchElementException("queue is empty");
        return first.item;
    }

    public void enqueue(int item) {
        Node oldLast = last;
        last = new Node();
        last.item = item;
        if (isEmpty()) first = last;
        else oldLast.next = last;
        n++;
    }

    public int dequeue() {
        if (isEmpty()) throw new NoSuchElementException("queue is empty");
        int item = first.item;
        first = first.next;
        n--;
        if (isEmpty()) last = null;
        return item;
    }

    public void clear() {
        first = null;
        last = null;
        n = 0;
    }

    private boolean check() {
        if (first == null) return last == null && n == 0;
        int count = 1;
        Node x = first;
        while (x.next != null) {
            x = x.next;
            count++;
        }
        return x == last && count == n;
    }
}
