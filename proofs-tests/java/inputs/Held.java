// push safe; pop safe; seat safe; around violation 33; length safe; watched violation 62; quiet safe; share violation 82; first violation 95; cell violation 109; part violation 125
import java.util.Arrays;

/** What private fields hold between calls, and what they hold for moments only. */
class Held {
  static class Stack {
    private int[] items = new int[1];
    private int size;

    void push(int item) {
      if (size > 1) return;
      if (size == items.length) items = Arrays.copyOf(items, 2 * size);
      items[size++] = item;
    }

    int pop() {
      return size == 0 ? 0 : items[--size];
    }
  }

  static class Table {
    private int turn;

    int seat() {
      if (++turn == 4) turn = 0;
      return (new int[4])[turn];
    }

    /** What is assumed of the input is not assumed of what the method has assigned. */
    void around() {
      int was = turn++, is = turn;
      turn = was;
      assert is < 4;
    }
  }

  static class File {
    private boolean open = true;
    private Table table = new Table();

    void close() {
      open = false; table = null;
    }

    int length() {
      return open ? table.turn : 0;
    }
  }

  static class Watched {
    private int busy, hidden;

    /** The listener may call the object. */
    void work(Runnable listener) {
      hidden = busy = 1;
      hidden = 0;
      if (listener != null) listener.run();
      busy = 0;
    }

    void watched() {
      assert busy == 0;
    }

    void quiet() {
      assert hidden == 0;
    }
  }

  static class Broken {
    private int parts = 1;

    /** Who catches the exception goes on with the object. */
    void measure(int[] a) {
      parts = 0;
      int length = a.length;
      parts = 1;
    }

    int share() {
      // 0 after measure(null)
      return 12 / parts;
    }
  }

  static class Early {
    private static int count;

    static {
      first();
    }

    static void first() {
      if (count == 0) count = 1;
      else throw new IllegalStateException();
    }
  }

  /** Arrays of the input are shorter than this one: there is an input all the same. */
  static class Long {
    private int capacity = 64;
    private int[] cells = new int[capacity];

    void clear() {
      cells = new int[capacity = 32];
    }

    int cell(int hash) {
      return cells[hash % capacity];
    }
  }

  static class Base {
    private int parts = 1;

    int wanted() {
      return 2;
    }

    void settle() {
      parts = wanted();
    }

    int part() {
      return 12 / parts;
    }
  }

  static class Below extends Base {
    @Override
    int wanted() {
      return 0;
    }
  }
}
