// SPDX-License-Identifier: Apache-2.0
import java.io.OutputStream;
import java.io.PrintStream;

/** A list that prints, also to streams that call back. */
public class Herald {
  static final class Notice {
    Notice next;
  }

  private final class Echo extends PrintStream {
    Echo() {
      super(OutputStream.nullOutputStream());
    }

    @Override
    public void print(String text) {
      size++;
    }
  }

  private final class Drain extends OutputStream {
    @Override
    public void write(int b) {
      size--;
    }
  }

  private final PrintStream echo = new Echo(), drain = new PrintStream(new Drain());
  private Notice first;
  private int size;

  boolean valid() {
    int n = 0;
    for (Notice at = first; at != null; at = at.next)
      if (++n > size) return false;
    return n == size;
  }

  public void add() {
    Notice notice = new Notice();
    notice.next = first;
    first = notice;
    size++;
  }

  public void announce() {
    if (size > 50) System.out.println("long");
  }

  public void announce_runsOverriddenPrint() {
    if (size > 50 && echo != null) echo.println("long");
  }

  public void drop() {
    if (first == null) return;
    first = first.next;
    if (--size > 50) System.out.print('-');
  }

  public void drop_writesToOwnStream() {
    if (first == null) return;
    first = first.next;
    if (--size > 50 && drain != null) drain.print('-');
  }

  public int width() {
    return new StringBuilder().append(size).toString().length();
  }

  public int width_readsPastText() {
    return size > 50 ? new StringBuilder().append(size).toString().charAt(2) : 0;
  }
}
