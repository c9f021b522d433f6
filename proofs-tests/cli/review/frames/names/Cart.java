// SPDX-License-Identifier: Apache-2.0
// Lines with a count, and unrelated classes with fields of the same names.
public class Cart {
  static class Line { int count; Line next; }
  static class Gift extends Line { int ribbon; }
  static class Summary { int count; Summary next; Line line; }
  static class Report { Summary summary; }
  Line lines;
  int max;
  public boolean valid() { for (Line l = lines; l != null; l = l.next) if (l.count > max) return false; return true; }
  public void describe(Summary s) { if (s != null) s.count = max; }
  public void chain(Summary a, Summary b) { if (a != null && lines != null) a.next = b; }
  public void describeIn(Report r) { if (r != null && r.summary != null) r.summary.count = max; }
  public void fillGift(Gift g) { if (g != null) g.count = max; }
  public void bumpGift(Gift g) { if (g != null) g.count++; }
  public void tie(Gift g) { if (g != null) g.ribbon = max; }
  public void fillVia(Summary s) { if (s != null && s.line != null) s.line.count = max; }
  public void bumpVia(Summary s) { if (s != null && s.line != null) s.line.count++; }
  public void fillSecond(long stamp, Summary s, Line l) { if (s != null) s.count = 0; if (l != null) l.count = max; }
  public static Cart fresh(Summary s) { if (s != null) s.count = 0; return new Cart(); }
}
