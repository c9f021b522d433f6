// SPDX-License-Identifier: Apache-2.0
// A panel whose widget has an optional owner.
public class Panel {
  public static final class Widget { private Panel panel; private int width; public Widget(int width) { this.width = width; } }
  private Widget widget;
  private int width;
  public boolean valid() {
    return widget == null || ((widget.panel == null || widget.panel == this) && widget.width == width);
  }
  public void show(Widget w) { if (w != null && w.panel == null) { widget = w; width = w.width; } }
  public void pin() { if (widget != null) widget.panel = this; }
  public void fit(Widget w) { if (w != null && w.panel == null) w.width = width; }
  public void squash(Widget w) { if (w != null && w.panel == null) w.width = 0; }
}
