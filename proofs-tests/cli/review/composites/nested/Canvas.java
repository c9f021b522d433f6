// SPDX-License-Identifier: Apache-2.0
// A canvas that is a figure itself, and whose figures keep their size in a further object.
class Extent { int width; }
class Figure { Canvas canvas; final Extent extent = new Extent(); }
public class Canvas extends Figure {
  private Figure figure;
  private int room;
  public boolean valid() { return figure == null || (figure.canvas == this && figure.extent != null && figure.extent.width <= room); }
  public void stretch(int to) { if (extent != null && figure == null) extent.width = to; }
  public void enlarge(int to) { if (to > room) room = to; }
}
