// SPDX-License-Identifier: Apache-2.0
import java.util.concurrent.Callable;

/** Prints a call as one line of Java literals, separated by tabs: the probe's name, its outcome, and its arguments. */
final class Literals {
  static void print(String probe, Callable<Object> call, Object... arguments) {
    StringBuilder line = new StringBuilder("call\t" + probe + "\t");
    try {
      line.append(of(call.call()));
    } catch (Throwable thrown) {
      line.append("throws " + thrown.getClass().getName());
    }
    for (Object argument : arguments) line.append("\t" + of(argument));
    System.out.println("\n" + line);
  }

  private static String of(Object value) {
    if (value instanceof String s) return quoted(s);
    if (value instanceof Character c) return "(char) " + (int) c;
    if (value instanceof Short) return "(short) " + value;
    if (value instanceof Byte) return "(byte) " + value;
    if (value instanceof Long) return value + "L";
    if (value instanceof Float f) return "(float) " + of(f.doubleValue());
    if (value instanceof Double d && !Double.isFinite(d)) return "(" + (d.isNaN() ? 0 : Math.signum(d)) + " / 0)";
    return String.valueOf(value);
  }

  private static String quoted(String s) {
    StringBuilder text = new StringBuilder("\"");
    for (char c : s.toCharArray())
      if (c < ' ' || c == '"' || c == '\\') text.append(String.format("\\%03o", (int) c));
      else text.append(c > '~' ? String.format("\\u%04x", (int) c) : c);
    return text + "\"";
  }
}
