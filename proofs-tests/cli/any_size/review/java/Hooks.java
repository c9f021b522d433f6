// Dispatch on the receiver, on arguments and on what the nodes hold.
// Each entry first calls `edge`, which cuts the bounded search, so that only a proof can give a pass.
public class Hooks {
  interface Scale {
    default int of(int load) {
      return load;
    }
  }

  static class Same implements Scale {}

  static class Lower extends Same {
    @Override
    public int of(int load) {
      return load - 1;
    }
  }

  static final class Half implements Scale {
    @Override
    public int of(int load) {
      return load / 2 + 1;
    }
  }

  static final class Node {
    int load;
    Same scale;
    Half half;
    Node next;
  }

  static class Careless extends Hooks {
    @Override
    int start() {
      return -1;
    }

    // The inherited method calls this class's hook.
    void faultyHook() {
      reset();
    }
  }

  static class Careful extends Hooks {
    @Override
    int start() {
      return 2;
    }

    void soundHook() {
      reset();
    }
  }

  static class Strict extends Hooks {
    @Override
    boolean valid() {
      return super.valid() && (head == null || head.load > 0);
    }

    // The method keeps only the invariant of the superclass, which it asserts.
    void faultyOverride() {
      edge(head);
      if (head != null) head.load = 0;
      assert super.valid();
    }

    void soundOverride() {
      edge(head);
      if (head != null) head.load = 1;
    }
  }

  Node head;

  boolean valid() {
    return ok(head);
  }

  static boolean ok(Node n) {
    return n == null || (n.load >= 0 && ok(n.next));
  }

  static void edge(Node n) {
    if (n != null) edge(n.next);
  }

  int start() {
    return 0;
  }

  void reset() {
    edge(head);
    if (head != null) head.load = start();
  }

  // The argument may be of a subclass that lowers the load.
  void faultyScale(Scale scale) {
    edge(head);
    if (head != null && scale != null) head.load = scale.of(head.load);
  }

  void soundScale(Scale scale) {
    edge(head);
    if (head != null && scale != null && !(scale instanceof Lower)) head.load = scale.of(head.load);
  }

  // Any node may hold a scale of that subclass.
  void faultyHeld() {
    edge(head);
    scaleAll(head);
  }

  static void scaleAll(Node n) {
    if (n == null) return;
    Same scale = n.scale;
    if (scale != null) n.load = scale.of(n.load);
    scaleAll(n.next);
  }

  void soundHeld() {
    edge(head);
    halveAll(head);
  }

  static void halveAll(Node n) {
    if (n == null) return;
    Half half = n.half;
    if (half != null) n.load = half.of(n.load);
    halveAll(n.next);
  }
}
