import java.util.*;

// A stored view or immutable collection matters only to code that can tell it from a usual one. Each Open method can fail.
class Unnoticed {
  private List<String> names = new ArrayList<>();
  private List<String> part = new ArrayList<>();
  private final ArrayList<String> whole = new ArrayList<>();
  private final ArrayList<List<String>> rows = new ArrayList<>();
  private final ArrayList<List<String>> parts = new ArrayList<>();

  void change() { names = List.of("a", "b", "c"); }

  void addRow() { rows.add(List.of()); }

  void cut() { parts.add(part = whole.subList(0, 0)); }

  void clear() { whole.clear(); }

  int count() { return parts.size(); }

  String first() { return names.isEmpty() ? null : names.get(0); }

  private List<String> row() { return rows.isEmpty() ? null : rows.get(0); }

  int width() { return row() == null ? 0 : row().size(); }

  void returnedOpen() { if (row() != null) row().clear(); }

  void iteratedOpen() { for (List<String> row : rows) if (row != null) row.clear(); }

  boolean searched(String name) { return name != null && names.contains(name); }

  boolean searchedOpen(String name) { return names.contains(name); }

  void removedOpen() {
    Iterator<String> all = names.iterator();
    if (!all.hasNext()) return;
    all.next();
    all.remove();
  }

  int staleOpen() { return part == null ? 0 : part.size(); }

  int staleElementOpen() { return parts.isEmpty() || parts.get(0) == null ? 0 : parts.get(0).size(); }
}
