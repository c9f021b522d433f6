// SPDX-License-Identifier: Apache-2.0
import java.util.Comparator;

/** The enclosing class has a comparator of the checked one. */
public class Library {
  static final Comparator<Book> BY_TITLE = Comparator.comparing(book -> book.title);
  public static final class Book {
    private final String title;
    private int copies;
    public Book(String title) { this.title = title == null ? "" : title; }
    public void lend() { if (copies > 0) copies--; }
    boolean repOK() { return title != null && copies >= 0; }
  }
}
