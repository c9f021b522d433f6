// SPDX-License-Identifier: Apache-2.0
/** A list whose methods build texts. */
public class Diary {
  static final class Page {
    char[] text;
    int words;
    Page next;
  }

  private final class Tearer {
    @Override
    public String toString() {
      if (pages > 50) pages--;
      return "torn";
    }
  }

  private Page first;
  private int pages;

  boolean valid() {
    int n = 0;
    for (Page p = first; p != null; p = p.next)
      if (++n > pages) return false;
    return n == pages;
  }

  public void add(int words) {
    Page p = new Page();
    p.words = words;
    p.next = first;
    first = p;
    pages++;
  }

  public String title() {
    return new StringBuilder().append("pages ").append(pages).toString();
  }

  public String title_runsToString() {
    return new StringBuilder().append("pages ").append(new Tearer()).toString();
  }

  public String words() {
    StringBuilder all = new StringBuilder();
    for (Page p = first; p != null; p = p.next) all.append(p.words);
    return all.toString();
  }

  public String words_appendsNullArray() {
    StringBuilder all = new StringBuilder();
    if (pages > 50) for (Page p = first; p != null; p = p.next) all.append(p.text);
    return all.toString();
  }

  public String margin() {
    return new StringBuilder(50).append(pages).toString();
  }

  public String margin_negativeCapacity() {
    return new StringBuilder(50 - pages).append(pages).toString();
  }

  public String ruler() {
    return new StringBuilder().append("0123456789", 0, Math.min(pages, 10)).toString();
  }

  public String ruler_appendsTooMuch() {
    return new StringBuilder().append("0123456789", 0, pages).toString();
  }

  public void print() {
    System.out.println(pages);
  }

  public void print_runsToString() {
    System.out.println(new Tearer());
  }
}
