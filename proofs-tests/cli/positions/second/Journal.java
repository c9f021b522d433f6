// SPDX-License-Identifier: Apache-2.0
/** A list with a builder that has one character for each entry. */
public class Journal {
  static final class Entry {
    Entry next;
  }

  private final StringBuilder ticks = new StringBuilder();
  private Entry first;

  boolean valid() {
    int n = 0;
    for (Entry e = first; e != null; e = e.next) n++;
    return ticks != null && ticks.toString().length() == n;
  }

  public void add() {
    Entry e = new Entry();
    e.next = first;
    first = e;
    ticks.append('|');
  }

  private int count() {
    int n = 0;
    for (Entry e = first; e != null; e = e.next) n++;
    return n;
  }

  public String show() {
    return new StringBuilder().append(count()).toString();
  }

  public String show_appendsToOwnBuilder() {
    return (count() > 50 ? ticks : new StringBuilder()).append('.').toString();
  }
}
