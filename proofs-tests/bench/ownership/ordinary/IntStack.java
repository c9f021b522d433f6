import java.util.Arrays;
import java.util.EmptyStackException;

public class IntStack {
  private int[] items = new int[4];
  private int size;

  public boolean isEmpty() { return size == 0; }

  public boolean push(int x) {
    if (size == 1 << 20) return false;
    if (size == items.length) items = Arrays.copyOf(items, size + 4);
    items[size++] = x;
    return true;
  }

  public int pop() {
    if (isEmpty()) throw new EmptyStackException();
    return items[--size];
  }

  public int[] toArray() { return Arrays.copyOf(items, size); }

  boolean valid() { return items != null && size >= 0 && size <= items.length && size <= 1 << 20; }
}
