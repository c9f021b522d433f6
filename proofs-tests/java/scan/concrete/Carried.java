// Failures that need the results of earlier searches, or a value that must not be shrunk. Each line with a bug says so.
public class Carried {
  public static double climb(double x) {
    if (Double.isNaN(x) || x >= 49) return x;
    return climb(x + 1) - 1; // bug
  }

  public static class Command {
    private final String rest;

    public Command(String line) {
      int n = 0;
      if (is(line, n, 'q')) n++;
      if (n == 1 && is(line, n, 'u')) n++;
      if (n == 2 && is(line, n, 'i')) n++;
      if (n == 3 && is(line, n, 't')) n++;
      if (n == 4 && is(line, n, 'n')) n++;
      if (n == 5 && is(line, n, 'o')) n++;
      if (n == 6 && is(line, n, 'w')) n++;
      if (n == 7 && is(line, n, '!')) n++;
      rest = n == 8 ? null : line;
    }

    private static boolean is(String line, int n, char c) { return n < line.length() && line.charAt(n) == c; }
    public int length() { return rest.length(); } // bug
    public boolean isEmpty() { return rest.isEmpty(); } // bug
    public String trimmed() { return rest.trim(); } // bug
    public int code() { return rest.hashCode(); } // bug
    public int space() { return rest.indexOf(' '); } // bug
    public char[] letters() { return rest.toCharArray(); } // bug
  }
}
