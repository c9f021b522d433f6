// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import static heapsum.models.Primitives.anyString;
import static heapsum.models.Primitives.isLiteral;
import static heapsum.models.Primitives.length;
import static heapsum.models.Primitives.refuse;
import static heapsum.models.Primitives.unit;

import java.util.Formattable;

/** String.format, for a literal with %s, %d, %n and %%, and with arguments that fit. */
final class Formats {
  private static final int LONGEST = 200;

  private Formats() {}

  private static boolean fits(char conversion, Object argument) {
    if (conversion == 's') return !(argument instanceof Formattable);
    return conversion == 'd' && (argument == null || argument instanceof Integer || argument instanceof Long);
  }

  /** Returns the conversion of the specifier at the index, or 0 if it takes no argument. */
  private static char conversionAt(String format, int index) {
    char conversion = index + 1 < length(format) ? unit(format, index + 1) : '?';
    if (conversion == '%' || conversion == 'n') return 0;
    if (conversion != 's' && conversion != 'd') throw refuse("a format with other specifiers than %s, %d, %n and %%");
    return conversion;
  }

  static String format(String format, Object[] arguments) {
    if (format == null || arguments == null || !isLiteral(format) || length(format) > LONGEST) {
      throw refuse("a format that is not a short literal");
    }
    // The JDK parses the whole format before it converts an argument.
    for (int i = 0; i < length(format); i++) {
      if (unit(format, i) == '%') conversionAt(format, i++);
    }
    int used = 0;
    for (int i = 0; i < length(format); i++) {
      char conversion = unit(format, i) == '%' ? conversionAt(format, i++) : 0;
      if (conversion == 0) continue;
      if (used == arguments.length || !fits(conversion, arguments[used])) {
        throw refuse("an argument against its format");
      }
      if (conversion == 's') String.valueOf(arguments[used]);
      used++;
    }
    return anyString();
  }
}
