// SPDX-License-Identifier: Apache-2.0
// A layout that is an element itself, and bounds its element by its own inherited extent.
class Size { int height; }
class Element { Layout layout; Size size; }
public class Layout extends Element {
  private Element element;
  public boolean valid() {
    if (size == null) return false;
    return element == null || (element.layout == this && element.size != null && element.size.height <= size.height);
  }
  public void replace(int to) { if (to > size.height) { Size s = new Size(); s.height = to; size = s; } }
  public void stretch(int to) { if (to > size.height) size.height = to; }
}
