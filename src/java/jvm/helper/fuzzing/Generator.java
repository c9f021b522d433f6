import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** Seeded values: small numbers, boundary values, the program's constants, strings of common shapes, and mutations of these. */
final class Generator {
  private static final int LONGEST = 80;
  private static final List<Number> BOUNDARIES = List.of(
      -1, -1, -2, 7, 8, 15, 16, 17, 31, 32, 33, 63, 64, 65, 100, 127, 128, -128, 255, 256, 1000, 2000, 32767, 65535, 65536,
      Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE - 1, Integer.MIN_VALUE, Integer.MIN_VALUE, 1L << 32,
      Long.MAX_VALUE, Long.MIN_VALUE);
  private static final List<Number> FLOATS = List.of(
      0.5, -0.5, 0.1, 0.75, 1.5, -0.0, 1e-9, 1e20, Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY,
      Double.MIN_VALUE, Double.MAX_VALUE, Float.MAX_VALUE);
  private static final String LETTERS = "aabcexzAEZ00119  \t\n\r.,:;-+_/\\\"'()[]{}<>=&#%$@*?!|^~`\0\u00e9\u00df\u0130\u4e2d\ud83d\uffff";
  private static final List<String> SHAPES = List.of(
      "", "", " ", "a", "a", "b", "ab", "abc", "A", "Hello World", "a b c", "a,b,c", "a.b", "a-b", "a_b", "a:b", "a/b/c.txt", "../a",
      "a=1", "a=1&b=2", "a=1;b=2", "a\nb", "a\r\n", "0", "1", "-1", "12", "007", "1.5", "1e3", "0x1F", "1L", "1/2", "1-2", "1,2",
      "50%", "1 + 2", "2147483648", "1.2.3", "1.2.3-rc.1+b", "192.0.2.1", "2001:db8::1", "2020-02-29", "12:30", "12:30:45",
      "2020-02-29T12:30:45Z", "1/2/2020", "+01:00", "PT1S", "P1D", "yyyy-MM-dd", "UTC", "UTF-8", "en_US", "true", "null",
      "a@b.invalid", "http://a.invalid/b?c=d#e", "text/plain; a=b", "#ff0000", "YWJj", "YQ==", "cafe", "{}", "[]", "[1,2]",
      "{\"a\":1}", "(a)", "<a>", "<a b=\"c\">d</a>", "<!--a-->", "/*a*/", "&amp;", "&#65;", "%20", "%s", "{0}", "${a}", "\"a\"", "'a'",
      "\\n", "\\u0041", "--a", "a*", "[a-z]+", "* * * * *", "java.lang.String", "\ud83d\ude00",
      "123e4567-e89b-12d3-a456-426614174000");

  private final SplittableRandom random;
  private final List<Long> numbers = new ArrayList<>();
  private final List<Number> floats = new ArrayList<>(FLOATS);
  private final List<String> words = new ArrayList<>();
  private final List<String> letters = new ArrayList<>();
  private final Set<Object> known = new HashSet<>();
  private final List<String> accepted, untried;
  /** Numbers that are worth trying often. */
  List<Long> hints = List.of();
  /** No large value is returned. */
  boolean isTame;
  /** Only ordinary values are returned. */
  boolean isOrdinary;

  /** `accepted` has strings that other methods have accepted. Each of `earlier` is tried once, the last one first. */
  Generator(long seed, List<String> accepted, List<String> earlier) {
    untried = new ArrayList<>(earlier);
    random = new SplittableRandom(seed);
    this.accepted = accepted;
  }

  int below(int limit) {
    return random.nextInt(limit);
  }

  <T> T pick(List<T> all) {
    return all.get(below(all.size()));
  }

  void learn(Object constant) {
    if (!known.add(constant)) return;
    if (constant instanceof String word && word.length() <= LONGEST / 2) words.add(word);
    if (constant instanceof Integer n && n >= '\t' && n <= Character.MAX_VALUE) letters.add(String.valueOf((char) (int) n));
    if (constant instanceof Float || constant instanceof Double) floats.add((Number) constant);
    else if (constant instanceof Number n) numbers.add(n.longValue());
  }

  /** `earlier` has the values of this run, since equal keys and matching lengths are rare by chance. */
  Value fresh(char kind, List<Value> earlier) {
    if (!earlier.isEmpty() && below(3) == 0) {
      Value other = pick(earlier);
      if (other.kind == kind) return below(3) == 0 ? mutated(other) : other;
      if (other.kind == 'L' && kind == 'I') return tamed(Value.of(kind, other.text.length() - below(2)));
    }
    return tamed(kind == 'L' ? Value.of(string()) : Value.of(kind, number(kind)));
  }

  Value mutated(Value v) {
    if (v.kind == 'L') return tamed(Value.of(mutated(v.text)));
    int step = below(2) == 0 ? 1 : -1;
    if (v.isFloating()) return tamed(Value.of(v.kind, below(2) == 0 ? v.number() + step : Math.scalb(v.number(), step)));
    return tamed(Value.of(v.kind, below(4) == 0 ? v.bits ^ 1L << below(8) : v.bits + step));
  }

  /** Returns a value that a lenient equals may take for the same. */
  Value near(Value v) {
    if (below(2) == 0) return mutated(v);
    if (v.kind == 'L') return Value.of(below(3) == 0 ? v.text + " " : v.text.toUpperCase(java.util.Locale.ROOT));
    if (v.isFloating()) return Value.of(v.kind, below(2) == 0 ? -v.number() : v.number() + Math.pow(10, -below(13)));
    return Value.of(v.kind, v.kind == 'C' ? Character.toUpperCase((int) v.bits) : -v.bits);
  }

  /** Returns the value itself if it is a number from 1 to 8, a string that is not empty, or of another kind. */
  Value ordinary(Value v) {
    if (v.kind == 'L') return v.text.isEmpty() ? Value.of("abc") : v;
    boolean isNumber = v.kind != Value.CHOICE && v.kind != 'Z' && v.kind != 'C';
    return !isNumber || v.number() >= 1 && v.number() <= 8 ? v : Value.of(v.kind, 1 + below(1 + below(8)));
  }

  private Value tamed(Value v) {
    if (isOrdinary) return ordinary(v);
    return isTame && v.isLarge() ? fresh(v.kind, List.of()) : v;
  }

  private Number number(char kind) {
    if (!hints.isEmpty() && below(2) == 0) return pick(hints);
    if (kind == 'C') return (int) letter().charAt(0);
    if (kind == 'B' && below(4) == 0) return below(256);
    if ((kind == 'F' || kind == 'D') && below(2) == 0) return pick(floats);
    int way = below(10);
    if (way < 2) return pick(BOUNDARIES);
    if (way < 4 && !numbers.isEmpty()) return pick(numbers) + (below(2) == 0 ? 0 : below(3) - 1);
    return below(way < 7 ? 13 : 4);
  }

  private String letter() {
    return !letters.isEmpty() && below(2) == 0 ? pick(letters) : String.valueOf(LETTERS.charAt(below(LETTERS.length())));
  }

  private String token() {
    int way = below(8);
    if (way < 2 && !words.isEmpty()) return pick(words);
    return way == 2 ? pick(SHAPES) : way == 3 ? String.valueOf(number('J')) : letter();
  }

  private String string() {
    if (!untried.isEmpty() && below(2) == 0) return untried.remove(untried.size() - 1);
    int way = below(10);
    if (way == 0) return below(2) == 0 ? "" : "a";
    if (way < 3 && !accepted.isEmpty()) return pick(accepted);
    if (way < 7) return pick(SHAPES);
    StringBuilder all = new StringBuilder(token());
    while (below(2) == 0) all.append(token());
    return all.toString();
  }

  private static boolean isDigit(String text, int at) {
    return at >= 0 && at < text.length() && Character.isDigit(text.charAt(at));
  }

  /** Replaces the number around a digit by one that is as wide, so that a date or an address keeps its format. */
  private String renumbered(String text, int at) {
    int from = at, to = at;
    while (isDigit(text, from - 1)) from--;
    while (isDigit(text, to)) to++;
    String digits = "0".repeat(to - from) + String.valueOf(number('J')).replace("-", "");
    return text.substring(0, from) + digits.substring(digits.length() - (to - from)) + text.substring(to);
  }

  private String mutated(String text) {
    int from = below(text.length() + 1);
    int to = Math.min(from + 1 + below(1 + below(6)), text.length());
    if (isDigit(text, from) && below(3) == 0) return renumbered(text, from);
    String head = text.substring(0, from), middle = text.substring(from, to), tail = text.substring(to);
    String result = switch (below(10)) {
      case 0 -> head;
      case 1 -> head + tail;
      case 2 -> head + middle.repeat(2 + below(1 + below(20))) + tail;
      case 3 -> text + (below(2) == 0 ? token() + text : string());
      case 4, 5 -> head + token() + tail;
      case 6, 7 -> text + token();
      default -> head + token() + middle + tail;
    };
    if (result.length() > LONGEST) result = result.substring(0, LONGEST);
    return below(3) == 0 ? mutated(result) : result;
  }
}
