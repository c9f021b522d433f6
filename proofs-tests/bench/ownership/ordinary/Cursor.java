public class Cursor {
  private final String text;
  private int at;

  public Cursor(String text) { this.text = java.util.Objects.requireNonNull(text); }

  public int next() { return at < text.length() ? text.charAt(at++) : -1; }

  public void seek(int position) { at = java.util.Objects.checkIndex(position, text.length()); }

  public Cursor fork() {
    Cursor other = new Cursor(text);
    other.at = at;
    return other;
  }

  boolean valid() { return text != null && at >= 0 && at <= text.length(); }
}
