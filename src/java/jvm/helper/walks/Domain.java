// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** The values of some walks. Few keys make calls meet, and many make structures grow. */
final class Domain {
  private static final int[] KEYS = {3, 5, 8, 16, 32}, STRIDES = {1, 1, 1, 1, 4, 16, 64, 256};
  private static final String[] ALPHABETS = {"ab", "abc", "abc", "\0a\uffff"};
  private static final int LARGE = 1000, LONGEST = 40;

  final SplittableRandom random;
  final boolean hasNull;
  private final int keys, stride;
  private final String alphabet;
  private final boolean isOrdinary;
  private final List<Object> constants = new ArrayList<>();

  /** Ordinary values are small, and neither negative nor empty. */
  Domain(SplittableRandom random, List<Object> ofCode, boolean isOrdinary, boolean mayHaveNull) {
    this.random = random;
    this.isOrdinary = isOrdinary;
    keys = KEYS[below(KEYS.length)];
    stride = Math.min(STRIDES[below(STRIDES.length)], isOrdinary ? 16 : LARGE);
    alphabet = ALPHABETS[below(ALPHABETS.length - (isOrdinary ? 1 : 0))];
    hasNull = mayHaveNull && below(5) == 0;
    for (int n = ofCode.isEmpty() ? 0 : 2 * below(3); n > 0; n--) {
      Object constant = pick(ofCode);
      if (constant instanceof String s ? s.length() <= LONGEST : constant instanceof Number x && (!isOrdinary || x.doubleValue() >= 1 && x.doubleValue() < LARGE))
        constants.add(constant);
    }
  }

  /** A value that the program has computed may be among these. */
  boolean admits(Value value) {
    return !isOrdinary || (value.kind == 'L' ? !value.text.isEmpty() : value.bits >= 0 && value.bits < LARGE);
  }

  int below(int limit) {
    return random.nextInt(limit);
  }

  <T> T pick(List<T> all) {
    return all.get(below(all.size()));
  }

  /** A primitive number may be an index or a capacity as well as a key. */
  Value draw(char kind, boolean isPrimitive) {
    Object constant = constants.isEmpty() || below(4) > 0 ? null : pick(constants);
    int key = below(keys);
    if (kind == 'L') return Value.of(constant instanceof String s ? s : word(key + (isOrdinary || stride == 1 ? 1 : 0)));
    if (kind == 'Z') return Value.of(kind, below(2));
    if (constant instanceof Number n) return below(2) == 0 ? Value.of(kind, n) : Value.of(kind, n.longValue() + below(3) - 1);
    if (kind == 'C') return Value.of(kind, (int) alphabet.charAt(key % alphabet.length()));
    if (kind == 'F' || kind == 'D') return Value.of(kind, (key + 1) / (stride == 1 ? 1.0 : 4.0));
    if (isPrimitive && below(3) == 0) return Value.of(kind, below(1 + below(keys)) - (isOrdinary || below(16) > 0 ? 0 : 1));
    return Value.of(kind, key * stride);
  }

  /** The words of the first numbers are prefixes of the others. */
  private String word(int number) {
    return number == 0 ? "" : word((number - 1) / alphabet.length()) + alphabet.charAt((number - 1) % alphabet.length());
  }
}
