import java.util.Arrays;

public class SortedSet {
  private int[] keys = new int[8];
  private int size;

  public int size() {
    return size;
  }

  public boolean add(int key) {
    int at = 0;
    while (at < size && keys[at] < key) at++;
    if (at < size && keys[at] == key) return false;
    if (size == keys.length) keys = Arrays.copyOf(keys, size + 8);
    System.arraycopy(keys, at, keys, at + 1, size - at);
    keys[at] = key;
    size++;
    return true;
  }

  public boolean remove(int key) {
    for (int at = 0; at < size; at++)
      if (keys[at] == key) {
        size--;
        for (int i = at; i < size; i++) keys[i] = keys[i + 1];
        return true;
      }
    return false;
  }

  private void checkRep() {
    assert size >= 0 && size <= keys.length : "size";
    for (int i = 0; i + 1 < size; i++) assert keys[i] < keys[i + 1] : "order at " + i;
  }
}
