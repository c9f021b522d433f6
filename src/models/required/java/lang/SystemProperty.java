// SPDX-License-Identifier: Apache-2.0
package java.lang;

/** The properties that a path has read. Each keeps its value, since setProperty is unsupported. */
final class SystemProperty {
  private static SystemProperty newest$;

  private SystemProperty older$;
  private String key$, value$;
  private boolean isRead$;

  static SystemProperty of(String key) {
    if (key == null) throw new NullPointerException("key can't be null");
    if (key.isEmpty()) throw new IllegalArgumentException("key can't be empty");
    for (SystemProperty known = newest$; known != null; known = known.older$) if (key.equals(known.key$)) return known;
    SystemProperty property = new SystemProperty();
    property.key$ = key;
    property.value$ = key.equals("line.separator") ? "\n" : key.equals("file.separator") ? "/" : key.equals("path.separator") ? ":" : null;
    property.isRead$ = property.value$ != null;
    property.older$ = newest$;
    return newest$ = property;
  }

  boolean isRead() { return isRead$; }

  String value() { return value$; }

  String take(String value) {
    if (value == null && example() != null) HeapsumIntrinsics.assume(false);
    isRead$ = true;
    return value$ = value;
  }

  /** Returns a usual value if every JVM sets the property, and else null. */
  String example() {
    if (key$.equals("user.home") || key$.equals("user.dir") || key$.equals("java.home") || key$.equals("java.io.tmpdir")) return "/tmp";
    if (key$.equals("java.version") || key$.equals("java.specification.version") || key$.equals("os.version")) return "17";
    if (key$.equals("os.name")) return "Linux";
    if (key$.equals("file.encoding")) return "UTF-8";
    boolean isName = key$.equals("user.name") || key$.equals("os.arch") || key$.equals("java.vendor") || key$.equals("java.vm.name");
    return isName ? "name" : null;
  }

  /** A JVM may set the property by itself. */
  boolean isOfTheJvm() {
    for (String prefix : new String[] {"java.", "jdk.", "sun.", "os.", "user.", "file.", "native.", "std"}) {
      if (key$.startsWith(prefix)) return true;
    }
    return false;
  }
}
