import java.util.*;

// Raw types and unchecked casts of the program put other objects where an element is read without a cast.
@SuppressWarnings({"unchecked", "rawtypes"})
class Polluted {
  static final class Box<T> { T content; }

  private final Box<String> box = new Box<>();
  private HashMap<String, Integer> counts;

  void set(Object any) { ((Box) box).content = any; }

  void load(HashMap any) { counts = any; }

  void fieldWrong() {
    Object content = box.content;
    assert content == null || content instanceof String;
  }

  void valueWrong() {
    if (counts == null) return;
    Object count = counts.get("a");
    assert count == null || count instanceof Integer;
  }

  private static void replace(List all, Object any) { all.set(0, any); }

  static void storedWrong(ArrayList<String> names, Object any) {
    if (names == null || names.isEmpty()) return;
    replace(names, any);
    Object name = names.get(0);
    assert name == null || name instanceof String;
  }

  private static void inspect(ArrayList<String> names) {
    if (names != null) for (Object name : names) assert name == null || name instanceof String;
  }

  static void passedWrong(ArrayList<String> others, ArrayList any) { inspect(any); }

  static void castWrong(ArrayList<String> others, ArrayList<?> any) {
    ArrayList<String> names = (ArrayList<String>) any;
    if (names != null) for (Object name : names) assert name == null || name instanceof String;
  }
}
