import java.util.*;

// Classes that only a signature names.
class Declared {
  static final class Part {
    private final String name;
    Part(String name) { this.name = name; }
    @Override public boolean equals(Object other) { return other instanceof Part part && name.equals(part.name); }
    @Override public int hashCode() { return name.length(); }
  }

  static final class Parts extends ArrayList<Part> {}

  static final class Box<T> { T content; }

  ArrayList<ArrayDeque<String>> lanes;
  private Set<String> words = new HashSet<>();

  void use(TreeSet<String> sorted) { if (sorted != null) words = sorted; }

  boolean setterWrong() { return words != null && words.contains(null); }

  void fieldWrong() {
    if (lanes == null || lanes.isEmpty()) return;
    Collection<String> lane = lanes.get(0);
    if (lane != null) lane.add(null);
  }

  static boolean valueWrong(Map<String, TreeSet<String>> index, String key) {
    if (index == null) return false;
    Set<String> found = index.get(key);
    return found != null && found.contains(null);
  }

  static boolean headsWrong(ArrayDeque<Part> a, ArrayDeque<Part> b) { return a != null && b != null && Objects.equals(a.peek(), b.peek()); }

  static int optionalWrong(Optional<Part> part) { return part == null ? 0 : part.hashCode(); }

  static <P extends Part> int boundWrong(Box<P> box) { return box == null ? 0 : Objects.hashCode(box.content); }

  static int superclassWrong(Parts parts) { return parts == null || parts.isEmpty() ? 0 : Objects.hashCode(parts.get(0)); }
}
