import java.util.*;

// A private field has only the classes that flow there.
class Closed {
  private Number value = 0, any = 0;
  private Object key = "none", token = 0;
  private CharSequence text = "";
  private Number first = 1, second = 1;
  private static Number last = 0L;
  private final ArrayList<Number> samples = new ArrayList<>();

  void count(int n) { value = n; samples.add(n); }

  void measure(double x) { value = x; last = (float) x; samples.add(x); }

  void name(String name) { setKey(name); }

  void number(Long id) { setKey(id); }

  private void setKey(Object next) { key = next; }

  void edit() { text = new StringBuffer(); }

  void take(Number n) { any = n; }

  int boxes() { return value instanceof Integer n ? n : ((Double) value).intValue(); }

  void parameters() { assert key == null || key instanceof String || key instanceof Long; }

  void literal() { assert text instanceof String || text instanceof StringBuffer; }

  static void ofClass() { assert last instanceof Long || last instanceof Float; }

  void elements() { for (Number n : samples) assert n == null || n instanceof Integer || n instanceof Double; }

  void oneMissingWrong() { assert key == null || key instanceof String; }

  void ofCallerWrong() { assert any == null || any instanceof Integer || any instanceof Double; }

  void parse() { for (String part : "a,b".split(",")) token = part; }

  void splitWrong() { assert token == null || token instanceof Integer; }

  void cachedBoxWrong() { assert first != second; }
}
