// SPDX-License-Identifier: Apache-2.0
// A panel that checks itself and its control with one helper.
class Control { Panel panel; int width; int color; boolean isSized() { return width >= 0; } boolean isIn(Panel p, int room) { return panel == p && width <= room; } }
public class Panel extends Control {
  Control control;
  int room;
  public boolean valid() { return isSized() && (control == null || (control.isSized() && control.isIn(this, room))); }
  public void widen(int to) { if (to >= 0 && control != this) width = to; }
  public void paint(int c) { color = c; }
  public void enlarge(int to) { if (to > room) room = to; }
  public void undock() { if (control != this) panel = null; }
}
