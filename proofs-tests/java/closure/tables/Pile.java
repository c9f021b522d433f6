public final class Pile {
  private static final int LENGTH = 8;
  private final int[] cells = new int[LENGTH];
  private int size;

  public void push(int value) {
    if (size == cells.length) throw new IllegalStateException();
    cells[size] = value;
    size++;
  }

  public int pop() {
    if (size == 0) throw new IllegalStateException();
    size--;
    return cells[size];
  }
}
