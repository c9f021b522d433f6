// A list with a counter from the library, and methods that refuse an argument.
// Each entry first calls `edge`, which cuts the bounded search, so that only a proof can give a pass.
import java.util.concurrent.atomic.AtomicInteger;

public class Tickets {
  static final class Ticket {
    int price;
    Ticket next;
  }

  static final class Refused extends IllegalArgumentException {
    final int open;

    Refused(int open) {
      this.open = open;
    }
  }

  Ticket head;
  AtomicInteger open;

  boolean valid() {
    return open != null && open.get() >= 0 && ok(head);
  }

  static boolean ok(Ticket t) {
    return t == null || (t.price >= 0 && ok(t.next));
  }

  static void edge(Ticket t) {
    if (t != null) edge(t.next);
  }

  // The operand of the throw changes a counter that the invariant reads.
  void faultyOperand(int key) {
    edge(head);
    if (key < 0) throw new Refused(open.decrementAndGet());
  }

  void soundOperand(int key) {
    edge(head);
    if (key < 0) throw new Refused(open.get());
  }

  // The method throws before it has repaired the first ticket.
  void faultyThrow(int key) {
    edge(head);
    if (head == null) return;
    head.price = key;
    if (key < 0) throw new IllegalArgumentException();
    head.price = key;
  }

  void soundThrow(int key) {
    edge(head);
    if (head == null) return;
    if (key < 0) throw new IllegalArgumentException();
    head.price = key;
  }

  // The object may be the first ticket.
  void faultyAlias(Object o) {
    edge(head);
    if (head != null && o == head) head.price = -1;
  }

  void soundAlias(Object o) {
    edge(head);
    if (head != null && o == head) head.price = 1;
  }

  // The object may be the receiver.
  void faultySelf(Object o) {
    edge(head);
    if (head != null && o == this) head.price = -1;
  }

  void soundSelf(Object o) {
    edge(head);
    if (head != null && o == this) head.price = 1;
  }
}
