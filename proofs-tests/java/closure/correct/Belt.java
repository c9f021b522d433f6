import java.util.List;

public final class Belt {
  public enum End { FRONT, BACK }

  private static final class Tray { Tray prev, next; }

  private Tray first, last;
  private int size;

  public void loadAll(List<Object> items) {
    for (Object item : items) {
      Tray tray = new Tray();
      tray.prev = last;
      if (size == 0) first = tray;
      else last.next = tray;
      last = tray;
      size++;
    }
  }

  public void loadFront(int[] weights) {
    for (int weight : weights) {
      Tray tray = new Tray();
      tray.next = first;
      if (size == 0) last = tray;
      else first.prev = tray;
      first = tray;
      size++;
    }
  }

  public void unload(End end) {
    if (size == 0) return;
    size--;
    if (size == 0) {
      first = null;
      last = null;
    } else if (end == End.FRONT) {
      first = first.next;
      first.prev = null;
    } else {
      last = last.prev;
      last.next = null;
    }
  }
}
