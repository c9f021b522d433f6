// Only the methods of Base lead to the code of Unquote.
public class Filters {
  public abstract static class Base {
    protected abstract String step(String text);
    public String apply(String text) { return text.isEmpty() ? text : step(text); }
    public String twice(String text) { return apply(apply(text)); }
  }

  public static class Unquote extends Base {
    @Override protected String step(String text) {
      return text.charAt(0) == '"' ? text.substring(1, text.length() - 1) : text; // bug
    }
  }
}
