// SPDX-License-Identifier: Apache-2.0
// A list whose invariant exempts the entry in a static field.
public class Menu {
  static class Entry { int width; Entry next; }
  static Entry focused;
  Entry first;
  int width;
  public boolean valid() { for (Entry e = first; e != null; e = e.next) if (e.width > width || (e == focused && e.width < 1)) return false; return true; }
  public void widenFocused() { if (focused != null && width > 0) focused.width = width; }
  public void hideFocused() { if (focused != null) focused.width = 0; }
  public void focusFirst() { focused = first; }
  public void dropFirst() { if (first != null) first = first.next; }
}
