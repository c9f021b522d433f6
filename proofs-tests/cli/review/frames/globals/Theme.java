// SPDX-License-Identifier: Apache-2.0
// Styles that may use a static node, a static array, or a constant of an enum.
public class Theme {
  enum Pen { THIN; int width; }
  static class Style { int size; int[] margins; Pen pen; }
  static class Defaults { static final Style PLAIN = new Style(); }
  static final int[] MARGINS = {0};
  Style style;
  public boolean valid() { return style == null || (style.size >= 0 && (style.pen == null || style.pen.width >= 0) && (style.margins == null || style.margins.length == 0 || style.margins[0] >= 0)); }
  public void usePlain() { if (Defaults.PLAIN.size >= 0 && Defaults.PLAIN.pen == null && Defaults.PLAIN.margins == null) style = Defaults.PLAIN; }
  public void useMargins() { if (MARGINS[0] >= 0) { Style s = new Style(); s.margins = MARGINS; style = s; } }
  public void usePen() { if (Pen.THIN.width >= 0) { Style s = new Style(); s.pen = Pen.THIN; style = s; } }
  public void shrinkPlain() { Defaults.PLAIN.size = -1; }
  public void shrinkMargins() { MARGINS[0] = -1; }
  public void shrinkPen() { Pen.THIN.width = -1; }
  public void shrinkGiven(Pen p) { if (p != null) p.width = -1; }
}
