// SPDX-License-Identifier: Apache-2.0
// Shapes whose subclass has the field that the invariant reads through a method.
public class Drawing {
  static class Shape { Shape next; int extent() { return 0; } }
  static class Circle extends Shape { int radius; int extent() { return radius; } }
  static class Label extends Shape { int radius; }
  Shape shapes;
  int size;
  public boolean valid() { for (Shape s = shapes; s != null; s = s.next) if (s.extent() > size) return false; return true; }
  public void fit(Circle c) { if (c != null) c.radius = size; }
  public void fitShape(Shape s) { if (s instanceof Circle c) c.radius = size; }
  public void grow(Shape s) { if (s instanceof Circle c) c.radius++; }
  public void round(Label l) { if (l != null) l.radius = size; }
}
