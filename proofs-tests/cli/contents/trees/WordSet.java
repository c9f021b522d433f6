// A generic set with a counter. Its insertion is a loop.
public class WordSet<T extends Comparable<T>> {
  private static final class Cell<T> {
    T word;
    Cell<T> left;
    Cell<T> right;

    Cell(T word) {
      this.word = word;
    }
  }

  private Cell<T> root;
  private int count;

  boolean repOK() {
    return sorted(root, null, null) && cells(root) == count;
  }

  private boolean sorted(Cell<T> at, T from, T to) {
    if (at == null) return true;
    if (from != null && at.word.compareTo(from) <= 0) return false;
    if (to != null && at.word.compareTo(to) >= 0) return false;
    return sorted(at.left, from, at.word) && sorted(at.right, at.word, to);
  }

  private int cells(Cell<T> at) {
    return at == null ? 0 : cells(at.left) + cells(at.right) + 1;
  }

  public boolean add(T word) {
    if (word == null) throw new NullPointerException();
    if (root == null) {
      root = new Cell<>(word);
      count++;
      return true;
    }
    Cell<T> at = root;
    while (true) {
      int side = word.compareTo(at.word);
      if (side == 0) return false;
      Cell<T> next = side < 0 ? at.left : at.right;
      if (next == null) {
        if (side < 0) at.left = new Cell<>(word);
        else at.right = new Cell<>(word);
        count++;
        return true;
      }
      at = next;
    }
  }

  public boolean contains(T word) {
    Cell<T> at = root;
    while (at != null) {
      int order = word.compareTo(at.word);
      if (order == 0) return true;
      at = order < 0 ? at.left : at.right;
    }
    return false;
  }

  public int size() {
    return count;
  }

  public boolean isEmpty() {
    return root == null;
  }
}
