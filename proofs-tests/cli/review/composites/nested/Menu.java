// SPDX-License-Identifier: Apache-2.0
// A menu whose submenu is declared as a menu, and inherits its owner field.
class MenuItem { Menu menu; int width; }
public class Menu extends MenuItem {
  private Menu submenu;
  private int room;
  public boolean valid() { return submenu == null || (submenu.menu == this && submenu.width <= room); }
  public void detach() { if (submenu != this) menu = null; }
  public void widen(int to) { if (submenu != this) width = to; }
  public void close() { submenu = null; }
}
