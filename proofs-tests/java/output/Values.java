// Each static method fails for one input, which a report must show as Java writes it.
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

class Values {
  enum Suit { HEARTS, SPADES }
  interface Source { int next(); }
  static final class Item { int größe, a$b; }
  static final Item NONE = new Item();
  String name;

  static int string(String s) { return s != null && s.equals("a\"") ? 1 / 0 : 0; }
  static int letter(char c) { return 1 / (c - 'é'); }
  static int list(List<Integer> list) { return list != null && list.size() == 1 && list.get(0) != null ? 1 / (list.get(0) - 7) : 0; }
  static int items(List<Item> items) { return items != null && items.size() == 1 && items.get(0) != null && items.get(0).größe == 4 ? 1 / 0 : 0; }
  static int map(Map<Integer, Integer> map) {
    Integer value = map == null || map.size() != 1 ? null : map.get(1);
    return value == null ? 0 : 1 / (value - 2);
  }
  static int empty(int[] a) { return a == null ? 0 : a[0]; }
  static int pair(int[] a) { return a != null && a.length == 2 && a[0] == 3 ? 1 / (a[1] - 4) : 0; }
  static int same(int[] a, int[] b) { return a != null && a == b && a.length == 1 ? 1 / a[0] : 0; }
  static int constant(Suit suit) { return suit == Suit.SPADES ? 1 / 0 : 0; }
  static int sentinel(Item item) { return item == NONE ? 1 / 0 : 0; }
  static int with$dollar(Item x$y) { return x$y != null && x$y.a$b == 5 ? 1 / 0 : 0; }
  static int stub(Source source) { return source == null ? 0 : 1 / (source.next() - 6); }

  void label(String given) { name = given == null ? "none" : given; }
  static List<Object> made() {
    List<Object> all = new ArrayList<>();
    all.add("x");
    all.add(Suit.HEARTS);
    return all;
  }
}
