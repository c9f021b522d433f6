// A map that takes a null value for an absent key.
public class Table {
  private static final class Row {
    int id;
    Object data;
    Row left;
    Row right;
  }

  private Row root;

  boolean repOK() {
    return sorted(root, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  private static boolean sorted(Row at, long from, long to) {
    return at == null
        || from < at.id && at.id < to && sorted(at.left, from, at.id) && sorted(at.right, at.id, to);
  }

  public Object get(int id) {
    for (Row at = root; at != null; at = id < at.id ? at.left : at.right) {
      if (at.id == id) return at.data;
    }
    return null;
  }

  public boolean contains(int id) {
    return get(id) != null;
  }

  public void put(int id, Object data) {
    if (data == null) throw new IllegalArgumentException("no data");
    root = stored(root, id, data);
  }

  private static Row stored(Row at, int id, Object data) {
    if (at == null) {
      at = new Row();
      at.id = id;
    }
    if (id < at.id) at.left = stored(at.left, id, data);
    else if (id > at.id) at.right = stored(at.right, id, data);
    else at.data = data;
    return at;
  }
}
