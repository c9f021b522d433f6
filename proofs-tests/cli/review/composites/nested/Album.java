// SPDX-License-Identifier: Apache-2.0
// An album whose base class has public setters for what the enclosing album reads.
abstract class Media {
  Album album;
  int rating;
  int views;
  public void rate(int r) { if (album != this) rating = r; }
  public void view() { views++; }
}
final class Photo extends Media {}
public class Album extends Media {
  private Media cover;
  public boolean valid() { return cover == null || (cover.album == this && cover.rating >= 0); }
  public void unrate() { rate(-1); }
  public void open() { view(); }
}
