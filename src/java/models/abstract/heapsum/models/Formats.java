// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Primitives.anyString;
import static heapsum.models.Primitives.isLiteral;
import static heapsum.models.Primitives.length;
import static heapsum.models.Primitives.refuse;
import static heapsum.models.Primitives.unit;

import java.util.Formattable;

/** String.format, for a literal with %s, %d, %x, %f, %n and %%, and with arguments that fit. */
final class Formats {
  private static final int LONGEST = 200;

  private Formats() {}

  private static boolean fits(char conversion, Object argument) {
    if (conversion == 's') return !(argument instanceof Formattable);
    if (conversion == 'f') return argument == null || argument instanceof Double || argument instanceof Float;
    return argument == null || argument instanceof Integer || argument instanceof Long;
  }

  private static char at(String format, int index) { return index < length(format) ? unit(format, index) : '?'; }

  private static int afterDigits(String format, int first) {
    int end = first;
    while (end < first + 2 && at(format, end) >= '0' && at(format, end) <= '9') end++;
    return end;
  }

  /** Returns the index of the conversion. One flag, a width and a precision of up to two digits may precede it. */
  private static int endOfSpecifier(String format, int percent) {
    char flag = at(format, percent + 1);
    if (flag == '%' || flag == 'n') return percent + 1;
    boolean pads = flag == '-' || flag == '0';
    int width = pads || flag == ',' ? percent + 2 : percent + 1;
    int dot = at(format, width) == '0' ? width : afterDigits(format, width);
    int end = at(format, dot) == '.' ? afterDigits(format, dot + 1) : dot;
    char conversion = at(format, end);
    boolean takesFlag = conversion == 'd' || conversion == 'f' || conversion == 'x' && flag != ','
        || conversion == 's' && flag != ',' && flag != '0';
    boolean takesPrecision = end == dot || conversion == 'f' && end > dot + 1;
    if (!takesFlag || !takesPrecision || pads && dot == width) throw refuse("a format specifier without a model");
    return end;
  }

  static String format(String format, Object[] arguments) {
    if (format == null || arguments == null || !isLiteral(format) || length(format) > LONGEST) {
      throw refuse("a format that is not a short literal");
    }
    // The JDK parses the whole format before it converts an argument.
    for (int i = 0; i < length(format); i++) {
      if (unit(format, i) == '%') i = endOfSpecifier(format, i);
    }
    int used = 0;
    for (int i = 0; i < length(format); i++) {
      if (unit(format, i) != '%') continue;
      int percent = i;
      i = endOfSpecifier(format, percent);
      char conversion = unit(format, i);
      if (conversion == '%' || conversion == 'n') continue;
      if (used == arguments.length || !fits(conversion, arguments[used])) {
        throw refuse("an argument against its format");
      }
      if (conversion == 's' && String.valueOf(arguments[used]) == null && i > percent + 1) {
        throw refuse("a toString that returns null for a format with a width");
      }
      used++;
    }
    return anyString();
  }
}
