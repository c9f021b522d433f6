// A stack in an array, whose invariant nobody wrote down.
//   heapsum check examples/invariants/Tray.java --find-invariants
class Tray {
  private final Integer[] items;
  private int size;

  Tray(int capacity) {
    items = new Integer[Math.max(capacity, 0)];
  }

  void put(int item) {
    if (size != items.length) items[size++] = item;
  }

  int take() {
    return size == 0 ? 0 : items[--size];
  }
}
