// SPDX-License-Identifier: Apache-2.0
package java.lang;

/** A JVM has one system property, environment variable or logger for each name. A path lists those that it has used. */
final class SystemEntry {
  private static SystemEntry newest$;
  /** The loop counts up to this, because --unwind does not bound a loop over known numbers. */
  private static int count$;

  private SystemEntry older$;
  private String table$;
  private String name$;
  private Object value$;
  private boolean isSet$;

  /** Returns the entry of the name, which is not set at first. */
  static SystemEntry of(String table, String name) {
    SystemEntry entry = newest$;
    for (int i = 0; i < count$; i++, entry = entry.older$) {
      if (table.equals(entry.table$) && name.equals(entry.name$)) return entry;
    }
    entry = new SystemEntry();
    entry.table$ = table;
    entry.name$ = name;
    entry.older$ = newest$;
    count$++;
    return newest$ = entry;
  }

  static SystemEntry ofVariable(String name) { return of("environment", name); }

  /** Returns the library's first logger for a name or a class. That is the new one if it has none yet. */
  static Object logger(String library, Object namedBy, Object newLogger) {
    Object name = namedBy instanceof Class<?> type ? type.getName() : namedBy;
    if (!(name instanceof String string)) return newLogger;
    SystemEntry entry = of(library, string);
    if (!entry.isSet$) entry.set(newLogger);
    return entry.value$;
  }

  boolean isSet() { return isSet$; }

  Object value() { return value$; }

  void set(Object value) {
    isSet$ = true;
    value$ = value;
  }
}
