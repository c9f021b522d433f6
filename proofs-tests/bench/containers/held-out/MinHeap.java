import java.util.Arrays;
import java.util.NoSuchElementException;

public class MinHeap {
  private int[] keys = new int[2];
  private int size;

  public int size() {
    return size;
  }

  public void add(int key) {
    if (size == keys.length) keys = Arrays.copyOf(keys, 2 * size);
    int at = size++;
    keys[at] = key;
    while (at > 0 && keys[(at - 1) / 2] > keys[at]) {
      swap(at, (at - 1) / 2);
      at = (at - 1) / 2;
    }
  }

  public int removeLeast() {
    if (size == 0) throw new NoSuchElementException();
    int least = keys[0];
    keys[0] = keys[--size];
    for (int at = 0; 2 * at + 1 < size; ) {
      int child = 2 * at + 1;
      if (child + 1 < size && keys[child + 1] < keys[child]) child++;
      if (keys[at] <= keys[child]) break;
      swap(at, child);
      at = child;
    }
    return least;
  }

  private void swap(int i, int j) {
    int key = keys[i];
    keys[i] = keys[j];
    keys[j] = key;
  }

  boolean isValid() {
    if (keys.length == 0 || size < 0 || size > keys.length) return false;
    for (int i = 1; i < size; i++)
      if (keys[(i - 1) / 2] > keys[i]) return false;
    return true;
  }
}
