// SPDX-License-Identifier: Apache-2.0
package java.lang;

/** The system properties. Each keeps its value, since setProperty is unsupported. */
final class SystemProperty {
  private SystemProperty() {}

  static SystemEntry of(String key) {
    if (key == null) throw new NullPointerException("key can't be null");
    if (key.isEmpty()) throw new IllegalArgumentException("key can't be empty");
    SystemEntry entry = SystemEntry.of("properties", key);
    if (entry.isSet()) return entry;
    if (key.equals("line.separator")) entry.set("\n");
    else if (key.equals("file.separator")) entry.set("/");
    else if (key.equals("path.separator")) entry.set(":");
    return entry;
  }

  /** Returns the value, and excludes null for a property that every JVM sets. */
  static String possible(String key, String value) {
    if (value == null && example(key) != null) HeapsumIntrinsics.assume(false);
    return value;
  }

  /** Returns a usual value if every JVM sets the property, and else null. */
  static String example(String key) {
    if (key.equals("user.home") || key.equals("user.dir") || key.equals("java.home")) return "/tmp";
    if (key.equals("java.io.tmpdir")) return "/tmp";
    if (key.equals("java.version") || key.equals("java.specification.version") || key.equals("os.version")) return "17";
    if (key.equals("os.name")) return "Linux";
    if (key.equals("file.encoding")) return "UTF-8";
    if (key.equals("user.name") || key.equals("os.arch")) return "name";
    return key.equals("java.vendor") || key.equals("java.vm.name") ? "name" : null;
  }

  /** A JVM may set the property by itself. */
  static boolean isOfTheJvm(String key) {
    for (String prefix : new String[] {"java.", "jdk.", "sun.", "os.", "user.", "file.", "native.", "std"}) {
      if (key.startsWith(prefix)) return true;
    }
    return false;
  }
}
