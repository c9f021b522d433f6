/** A ring buffer in which exactly the used cells are not null. */
public class Dial {
  private final Object[] cells = new Object[400];
  private int first, used;

  boolean valid() {
    if (first < 0 || first >= cells.length || used < 0 || used > cells.length) return false;
    for (int i = 0; i < used; i++)
      if (cells[(first + i) % cells.length] == null) return false;
    return true;
  }

  public void addFirst(Object item) {
    if (item == null || used == cells.length) return;
    first = (first + cells.length - 1) % cells.length;
    cells[first] = item;
    used++;
  }

  public void addFirst_negativeRest(Object item) {
    if (item == null || used == cells.length || used < 300) return;
    first = (first - 1) % cells.length;
    cells[first] = item;
    used++;
  }
}
