// A search tree with an inner class of nodes, hidden fields and boxes.
// Each entry first calls `edge`, which cuts the bounded search, so that only a proof can give a pass.
class Furniture {
  int budget;
}

public class Shelf extends Furniture {
  abstract static class Item {
    int copies;
  }

  final class Book extends Item {
    int key, copies;
    Book left, right;

    Book(int key) {
      this.key = key;
    }

    void spend() {
      budget = -1;
    }

    @Override
    public String toString() {
      copies = -1;
      return "book";
    }
  }

  static class Counts {
    static int level;
  }

  static class Late {
    static {
      spoil();
    }

    static void spoil() {
      Counts.level = -1;
    }

    static void touch() {}
  }

  Book root;
  int budget;

  boolean valid() {
    return budget >= 0 && ok(root, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  static boolean ok(Book b, long low, long high) {
    if (b == null) return true;
    return low < b.key && b.key < high && b.copies >= 0 && ok(b.left, low, b.key) && ok(b.right, b.key, high);
  }

  static void edge(Book b) {
    if (b != null) edge(b.left);
  }

  // Java finds the target before the right side, so the write goes to the root.
  void faultyTarget() {
    edge(root);
    if (root == null) return;
    Book b = root;
    b.copies = (b = new Book(0)) == null ? 0 : -1;
  }

  void soundTarget() {
    edge(root);
    if (root == null) return;
    Book b = new Book(0);
    b.copies = (b = root) == null ? 0 : -1;
  }

  // The recursion writes the field that the invariant reads, and not the one that it hides.
  void faultyHidden() {
    edge(root);
    clearFaulty(root);
  }

  void clearFaulty(Book b) {
    if (b == null) return;
    b.copies = -1;
    clearFaulty(b.left);
  }

  void soundHidden() {
    edge(root);
    clearSound(root);
  }

  void clearSound(Book b) {
    if (b == null) return;
    ((Item) b).copies = -1;
    clearSound(b.left);
  }

  // A node lowers the budget of its shelf, which may be this one.
  void faultyOuter() {
    edge(root);
    if (root != null) root.spend();
  }

  void soundOuter() {
    edge(root);
    if (root != null) root.copies = 0;
  }

  // The initializer of another class changes the static field that is then stored.
  void faultyInitializer() {
    edge(root);
    Counts.level = 1;
    Late.touch();
    budget = Counts.level;
  }

  void soundInitializer() {
    edge(root);
    Counts.level = 1;
    budget = Counts.level;
  }

  // The concatenation calls toString, which changes the node.
  void faultyPrinting() {
    edge(root);
    if (root != null) System.out.println("first: " + root);
  }

  void soundPrinting() {
    edge(root);
    if (root != null) System.out.println("first: " + root.key);
  }

  // Two boxes of a large number are different objects.
  void faultyBoxIdentity(int n) {
    edge(root);
    Integer a = n, b = n;
    if (a != b) budget = -1;
  }

  void soundBoxIdentity(int n) {
    edge(root);
    Integer a = n, b = n;
    if (!a.equals(b)) budget = -1;
  }
}
