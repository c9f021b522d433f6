import java.util.HashMap;
import java.util.TreeMap;

public class Words {
  static void greet(String word) {
    assert !"hi".equals(word);
  }

  static void hashed(HashMap<Integer, String> names) {
    assert names == null || !"a".equals(names.get(7));
  }

  static void sorted(TreeMap<Integer, String> names) {
    assert names == null || !"b".equals(names.get(7));
  }
}
