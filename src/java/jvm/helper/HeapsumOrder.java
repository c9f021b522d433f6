import java.lang.reflect.Field;
import java.util.Arrays;

/**
 * Chooses the order in which the results of Set.of and Map.of are iterated, which each JVM otherwise draws at its start. The JDK
 * walks around a table with two slots for each element, from a slot and in a direction that two static fields give.
 */
final class HeapsumOrder {
  private static final long WHOLE = 1L << 32, GOLDEN_SECTION = 0x9e3779b9L;

  private HeapsumOrder() {}

  /** Runs the main method of the class that the second word names, with the order that the first one names. */
  public static void main(String[] words) throws ReflectiveOperationException {
    choose(Integer.parseInt(words[0]));
    Class.forName(words[1]).getMethod("main", String[].class).invoke(null, (Object) Arrays.copyOfRange(words, 2, words.length));
  }

  /**
   * Order 1 is the reverse of order 0, which leaves only a middle element in its place. Orders 2 and 3 begin at a third and at two
   * thirds of the table. The elements do not fit into one third, so one of these two moves them all. The others begin anywhere.
   * The complement of a negative number has the direction in its lowest bit, and the start in the others.
   */
  static void choose(long order) {
    long[] starts = {WHOLE - 1, 0, WHOLE / 3, 2 * WHOLE / 3};
    try {
      set("SALT32L", "putLong", order < 0 ? ~order / 2 : order < starts.length ? starts[(int) order] : order * GOLDEN_SECTION % WHOLE);
      set("REVERSE", "putBoolean", order >= 0 && order < starts.length ? order != 1 : order % 2 == 0);
    } catch (ReflectiveOperationException otherLibrary) {
      // The order stays the one that this JVM has drawn.
    }
  }

  private static void set(String name, String put, Object value) throws ReflectiveOperationException {
    Field field = Class.forName("java.util.ImmutableCollections").getDeclaredField(name);
    Class<?> type = Class.forName("sun.misc.Unsafe");
    Field only = type.getDeclaredField("theUnsafe");
    only.setAccessible(true);
    Object unsafe = only.get(null);
    Object base = type.getMethod("staticFieldBase", Field.class).invoke(unsafe, field);
    Object offset = type.getMethod("staticFieldOffset", Field.class).invoke(unsafe, field);
    type.getMethod(put, Object.class, long.class, field.getType()).invoke(unsafe, base, offset, value);
  }
}
