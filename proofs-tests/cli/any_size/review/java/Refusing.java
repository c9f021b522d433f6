// Methods that refuse an argument. The search must find the throw on the empty list, so these need --unwind 1.
// Each entry first calls `edge`, which cuts the search on longer lists.
import java.util.UnknownFormatConversionException;

public class Refusing {
  static final class Node {
    int load;
    Node next;
  }

  int debt;
  Node head;

  boolean valid() {
    return debt >= 0 && ok(head);
  }

  static boolean ok(Node n) {
    return n == null || (n.load >= 0 && ok(n.next));
  }

  static void edge(Node n) {
    if (n != null) edge(n.next);
  }

  // The constructor of the exception fails on null, which it gets only in a list of more than 100 nodes.
  void faultyConstructor(int key, String name) {
    edge(head);
    int seen = 0;
    for (Node n = head; n != null && seen <= 100; n = n.next) seen++;
    if (seen <= 100 && name == null) return;
    if (key < 0) throw new UnknownFormatConversionException(name);
  }

  void soundConstructor(int key, String name) {
    edge(head);
    if (name == null) return;
    if (key < 0) throw new UnknownFormatConversionException(name);
  }

  // The message is built from a field of a node that may be missing.
  void faultyMessage(int key) {
    edge(head);
    Node n = head == null ? new Node() : head.next;
    if (key < 0) throw new IllegalArgumentException("load " + n.load);
  }

  void soundMessage(int key) {
    edge(head);
    int load = head == null ? 0 : head.load;
    if (key < 0) throw new IllegalArgumentException("load " + load);
  }

  // The throw, which is excused on the empty list, also occurs at a large load.
  void faultyEmpty() {
    edge(head);
    if (head == null || head.load == 1000) throw new IllegalStateException();
  }

  void soundEmpty() {
    edge(head);
    if (head == null) throw new IllegalStateException();
  }

  // The debt is still negative when the recursion throws at the end of the list.
  void faultyDeep(int key) {
    edge(head);
    debt = head == null ? 0 : -1;
    seek(head, key);
    debt = 0;
  }

  void seek(Node n, int key) {
    if (n != null) seek(n.next, key);
    else if (key < 0) throw new IllegalArgumentException();
  }

  void soundDeep(int key) {
    edge(head);
    seek(head, key);
    debt = 0;
  }

  // The helper refuses an argument, but its second call also throws at a load of 1000.
  void faultyHelper(int key) {
    edge(head);
    require(key >= 0);
    if (head != null) require(head.load != 1000);
  }

  static void require(boolean condition) {
    if (!condition) throw new IllegalArgumentException();
  }

  void soundHelper(int key) {
    edge(head);
    require(key >= 0);
  }
}
