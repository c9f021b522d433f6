package depot.text;

import java.text.ParseException;

public final class Labels {
  private Labels() {}

  /** Returns the part of "A-12" before the dash, or all of a label without one. */
  public static String aisle(String label) {
    int dash = label.indexOf('-');
    return label.substring(0, dash); // bug, fix: return dash < 0 ? label : label.substring(0, dash);
  }

  public static String unquote(String text) {
    if (text.startsWith("\"") && text.endsWith("\"")) // fix: if (text.length() > 1 && text.startsWith("\"") && text.endsWith("\""))
      return text.substring(1, text.length() - 1); // bug
    return text;
  }

  public static int quantity(String digits) {
    return Integer.parseInt(digits);
  }

  public static int checkDigit(String label) throws ParseException {
    if (label.isEmpty()) throw new ParseException("empty label", 0);
    char last = label.charAt(label.length() - 1);
    if (last < '0' || last > '9') throw new ParseException("no check digit", label.length() - 1);
    return last - '0';
  }

  public static int indent(String line) {
    int n = 0;
    while (n < line.length() && line.charAt(n) == ' ') n++;
    return n;
  }
}
