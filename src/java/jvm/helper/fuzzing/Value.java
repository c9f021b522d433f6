import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** A value that a driver has drawn. Its kind is the first letter of its descriptor, or CHOICE. */
final class Value {
  static final char CHOICE = '?';
  private static final int LARGE = 1000;

  final char kind;
  final long bits;
  final String text;

  Value(char kind, long bits, String text) {
    this.kind = kind;
    this.bits = bits;
    this.text = text;
  }

  static Value of(String text) {
    return new Value('L', 0, text);
  }

  static Value of(char kind, Number n) {
    long bits = switch (kind) {
      case 'Z' -> n.longValue() & 1;
      case 'B' -> n.byteValue();
      case 'C' -> (char) n.intValue();
      case 'S' -> n.shortValue();
      case 'I' -> n.intValue();
      case 'F' -> Float.floatToIntBits(n.floatValue());
      case 'D' -> Double.doubleToLongBits(n.doubleValue());
      default -> n.longValue();
    };
    return new Value(kind, bits, "");
  }

  boolean isLike(Value other) {
    return kind == other.kind && bits == other.bits && text.equals(other.text);
  }

  Object boxed() {
    return switch (kind) {
      case 'Z' -> bits != 0;
      case 'B' -> (byte) bits;
      case 'C' -> (char) bits;
      case 'S' -> (short) bits;
      case 'I' -> (int) bits;
      case 'J' -> bits;
      case 'F' -> (float) number();
      case 'D' -> number();
      default -> text.intern();
    };
  }

  boolean isFloating() {
    return kind == 'F' || kind == 'D';
  }

  double number() {
    return kind == 'F' ? Float.intBitsToFloat((int) bits) : kind == 'D' ? Double.longBitsToDouble(bits) : bits;
  }

  /** The value may explain a long run or a large allocation. */
  boolean isLarge() {
    for (int i = 0, digits = 0; i < text.length(); i++)
      if ((digits = Character.isDigit(text.charAt(i)) ? digits + 1 : 0) > 4) return true;
    return kind != 'C' && Double.isFinite(number()) && Math.abs(number()) > LARGE;
  }

  /** Lower is more ordinary. */
  double oddity() {
    double all = kind == 'C' ? oddity((char) bits) : Double.isFinite(number()) ? Math.log1p(Math.abs(number())) : 1000;
    for (int i = 0; i < text.length(); i++) all += 1 + oddity(text.charAt(i));
    return all + (bits < 0 ? 3 : 0) + (number() == Math.rint(number()) ? 0 : 4);
  }

  /** 0, 1 and equal values hide faults from a test, so it keeps any other small number, and any short word. */
  double oddityInTest() {
    if (kind == CHOICE || kind == 'Z' || kind == 'C') return oddity();
    if (kind == 'L') return text.length() <= 4 && oddity() <= 1.5 * text.length() ? 0 : oddity();
    return number() >= 2 && number() <= 16 ? 0 : 1 + oddity();
  }

  private static double oddity(char c) {
    return c == 'a' ? 0 : c == '1' ? 0.1 : c >= ' ' && c < 127 ? 0.5 : 2;
  }

  /** Returns values to try in its place, the boldest first. */
  List<Value> simpler() {
    List<Value> all = new ArrayList<>();
    for (int size = text.length(); size > 0; size = size > 4 ? size / 2 : size - 1)
      for (int at = 0; at + size <= text.length(); at += size > 4 ? size : 1)
        all.add(of(text.substring(0, at) + text.substring(at + size)));
    for (int at = 0; at < text.length(); at++)
      for (char c : new char[] {'a', '1'}) all.add(of(text.substring(0, at) + c + text.substring(at + 1)));
    if (kind == 'L') return all;
    if (kind == 'C') return List.of(of(kind, (int) 'a'), of(kind, (int) '1'));
    for (int n : new int[] {0, 1, 2, 3, 4, -1}) all.add(of(kind, n));
    long n = isFloating() ? (long) number() : bits;
    for (long other : new long[] {-n, n >> 16, n / 2, n - n / 8, n, Math.abs(n) < LARGE ? n - Long.signum(n) : n})
      all.add(of(kind, other));
    return all;
  }

  /** The bits, a space, and "x" before the hexadecimal characters. */
  @Override
  public String toString() {
    StringBuilder all = new StringBuilder().append(bits).append(" x");
    for (char c : text.toCharArray()) all.append(HexFormat.of().toHexDigits(c));
    return all.toString();
  }

  static Value parse(String bits, String units) {
    StringBuilder text = new StringBuilder();
    for (int at = 1; at < units.length(); at += 4) text.append((char) HexFormat.fromHexDigits(units, at, at + 4));
    return new Value(CHOICE, Long.parseLong(bits), text.toString());
  }
}
