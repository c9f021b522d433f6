// A queue in a ring. Its fields are private, so that its own code says what they may hold.
//   heapsum check examples/invariants/Ring.java -v
class Ring {
  private final int[] items;
  private int head, tail, size;

  Ring(int capacity) {
    items = new int[Math.max(capacity, 1)];
  }

  void put(int item) {
    if (size == items.length) return;
    items[tail] = item;
    tail = (tail + 1) % items.length;
    size++;
  }

  int take() {
    if (size == 0) return 0;
    int item = items[head];
    if (++head == items.length) head = 0;
    size--;
    return item;
  }
}
