/** A doubly linked playlist that drops its skipped tracks. */
public class Playlist {
  static final class Track {
    boolean skipped;
    Track before;
    Track after;
  }

  Track first;
  Track last;

  boolean valid() {
    Track seen = null;
    Track t = first;
    while (t != null && t.before == seen) {
      seen = t;
      t = t.after;
    }
    return t == null && last == seen;
  }

  void prune() {
    for (Track t = first; t != null; t = t.after) {
      if (!t.skipped) continue;
      if (t.before == null) first = t.after;
      else t.before.after = t.after;
      if (t.after == null) last = t.before;
      else t.after.before = t.before;
    }
    assert valid();
  }
}
