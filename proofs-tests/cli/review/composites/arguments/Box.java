// SPDX-License-Identifier: Apache-2.0
// A box that is an article itself, with methods that take further boxes.
class Article { Box box; int price; int code; }
public class Box extends Article {
  private Article article;
  private int cover;
  public Box() {}
  public boolean valid() { return article == null || (article.box == this && article.price <= cover); }
  public void copyPrice(Box to) { if (to != null && to.article != to) to.price = price; }
  public void copyCode(Box to) { if (to != null) to.code = code; }
  public void shareCover(Box to) { if (to != null && to.cover < cover) to.cover = cover; }
  public void copyCover(Box to) { if (to != null) to.cover = cover; }
  public void nest(Box b) { if (b != null && b.article != b && b.price <= cover) { b.box = this; article = b; } }
  public void nestFree(Box b) { if (b != null && b.box == null && b.price <= cover) { b.box = this; article = b; } }
  public void release(Box b) { if (b != null && b.box == this) { if (article == b) article = null; b.box = null; } }
  public static void reprice(Box b, int to) { if (b != null && b.article != b) b.price = to; }
  public static void unpack(Box b) { if (b != null) b.article = null; }
  public void markAny(Article a) { if (a != null && a != article) a.price = 99; }
  public Box twin() { Box b = new Box(); b.price = price; b.cover = cover; return b; }
  public Box wrapped() { if (article == this) return this; Box b = new Box(); b.cover = price; b.article = this; box = b; return b; }
}
