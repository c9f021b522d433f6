import java.util.*;

// The fields of an enum constant are inputs if calls can change them.
enum Constants {
  ONLY;

  private final List<String> fixed = List.of("a");
  private List<String> names = new ArrayList<>();
  private Set<String> words = new HashSet<>();
  private final ArrayList<List<String>> rows = new ArrayList<>();

  void change() {
    names = List.of();
    words = new TreeSet<>();
  }

  void addRow() { rows.add(List.of()); }

  String unchanged() { return fixed.get(0); }

  void immutableOpen() { names.add("a"); }

  boolean sortedWrong() { return words.contains(null); }

  void elementOpen() { if (!rows.isEmpty() && rows.get(0) != null) rows.get(0).add("a"); }
}
