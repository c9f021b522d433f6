import java.util.*;

// An element has its declared class, also where javac inserts no cast.
class Typed {
  static final class Box<T> { T content; }

  static void value(HashMap<String, Integer> counts, String key) {
    if (counts == null) return;
    Object count = counts.get(key);
    assert count == null || count instanceof Integer;
  }

  static void elements(ArrayList<String> names) {
    if (names != null) for (Object name : names) assert name == null || name instanceof String;
  }

  static void field(Box<Long> box) { assert box == null || box.content == null || (Object) box.content instanceof Number; }

  static void wildcard(ArrayList<? extends Number> all) {
    if (all != null) for (Object one : all) assert one == null || one instanceof Number;
  }

  static void widerWrong(HashMap<String, Number> counts, String key) {
    if (counts == null) return;
    Object count = counts.get(key);
    assert count == null || count instanceof Integer;
  }

  static void inferredWrong(List<String> names, String name, Object other) {
    assert other == null || Optional.<Object>ofNullable(name).orElse(other) instanceof String;
  }

  @SuppressWarnings("unchecked")
  static void uncheckedWrong(ArrayList<?> any) {
    ArrayList<String> names = (ArrayList<String>) any;
    if (names != null) for (Object name : names) assert name == null || name instanceof String;
  }

  // If the values counted, `other` could be an opaque Path.
  static int onlyKeys(HashMap<String, java.nio.file.Path> files, Object other) {
    return files == null || files.isEmpty() || other instanceof Map ? 0 : Objects.hashCode(other);
  }
}
