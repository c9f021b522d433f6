import java.util.*;

/** Random calls of what has models: copies and comparisons of arrays, digits, indices into texts. */
public class RandomCalls {
  static final Random RANDOM = new Random(17);
  static final double[] DOUBLES = {0.0, -0.0, Double.NaN, 1.5};
  static final String[] TEXTS = {"", "a", "heap and sum", "heap and su\u00e9", "\u03c6 \u2227 \u03c8"};

  static int index() {
    return RANDOM.nextInt(14) - 1;
  }

  static int[] ints() {
    int[] all = new int[9 + RANDOM.nextInt(2)];
    all[RANDOM.nextInt(9)] = RANDOM.nextInt(3) - 1;
    return all;
  }

  static double[] doubles() {
    return new double[] {1, DOUBLES[RANDOM.nextInt(4)], DOUBLES[RANDOM.nextInt(4)]};
  }

  static String text() {
    return TEXTS[RANDOM.nextInt(TEXTS.length)];
  }

  static Object call(int which) {
    switch (which) {
      case 0: return Arrays.equals(ints(), ints());
      case 1: return Arrays.compare(ints(), ints());
      case 2: return Arrays.mismatch(ints(), 1, index(), ints(), index(), 9);
      case 3: return Arrays.mismatch(doubles(), doubles());
      case 4: return Arrays.hashCode(Arrays.copyOfRange(doubles(), index() / 3, index()));
      case 5: return Arrays.compare(text().toCharArray(), text().toCharArray());
      case 6: {
        short[] all = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10};
        System.arraycopy(all, index(), all, index(), index() / 2);
        return Arrays.hashCode(all);
      }
      case 7: {
        Object from = RANDOM.nextBoolean() ? new boolean[] {true, false, true} : (Object) new float[] {1, 2, 3};
        System.arraycopy(from, 0, from, 1, index() / 3);
        return from instanceof float[] ? Arrays.hashCode((float[]) from) : Arrays.hashCode((boolean[]) from);
      }
      case 8: return text() + (RANDOM.nextInt() >> RANDOM.nextInt(32));
      case 9: return text() + (RANDOM.nextLong() >> RANDOM.nextInt(64));
      case 10: return text().charAt(index());
      case 11: return text().substring(index(), index());
      case 12: return text().hashCode();
      case 13: return text().compareTo(text());
      case 14: return text().startsWith(text());
      default: return new StringBuilder(text()).insert(index(), 0.5).deleteCharAt(index());
    }
  }

  public static void main(String[] words) {
    System.out.println(TEXTS[4].hashCode());  // before anything else has looked at two bytes of a character
    System.out.println(new java.math.BigInteger("-123456789012345678901").pow(12) + " " + RANDOM.nextInt(3, 9));
    System.out.println(Arrays.toString(new TreeSet<>(List.of("b", "a")).toArray(new String[0])));
    Object[][] kinds = {TEXTS, new Object[1], new Number[1], new Long[1], new Comparable<?>[1], new List<?>[1], new Stack<?>[1], new Map<?, ?>[1]};
    for (Object[] one : kinds) System.out.println(one.clone().getClass().getName());
    for (int i = 0; i < 1600; i++) {
      try {
        System.out.println(call(i % 16));
      } catch (RuntimeException e) {
        System.out.println(e.getClass().getName());
      }
    }
  }
}
