/** A binary heap with the greatest number first. */
public class Peak {
  private final int[] keys;
  private int size;

  public Peak(int capacity) {
    keys = new int[Math.max(capacity, 0)];
  }

  boolean valid() {
    if (size < 0 || size > keys.length) return false;
    for (int i = 1; i < size; i++)
      if (keys[i] > keys[(i - 1) / 2]) return false;
    return true;
  }

  public void add(int key) {
    if (size == keys.length) return;
    int at = size++;
    for (; at > 0 && keys[(at - 1) / 2] < key; at = (at - 1) / 2) keys[at] = keys[(at - 1) / 2];
    keys[at] = key;
  }

  public void add_wrongFarParent(int key) {
    if (size == keys.length) return;
    int at = size++;
    while (at > 0) {
      int parent = at > 300 ? at / 2 : (at - 1) / 2;
      if (keys[parent] >= key) break;
      keys[at] = keys[parent];
      at = parent;
    }
    keys[at] = key;
  }
}
