package heapsum;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedList;
import java.util.Map;
import java.util.Queue;

/**
 * Values of which nothing is known. heapsum takes each call as an input of the program, and explores all that may come of it. On
 * a virtual machine the calls answer what `give` was given, in that order, and then null, false or 0.
 */
public final class Any {
  private Any() {}

  private static final Map<String, Queue<Object>> GIVEN = new HashMap<>();

  /** What the next calls of the method answer. */
  public static void give(String method, Object... answers) {
    GIVEN.put(method, new LinkedList<>(Arrays.asList(answers)));
  }

  /** Nothing is given any more. */
  public static void clear() {
    GIVEN.clear();
  }

  /** The next answer of the method. */
  @SuppressWarnings("unchecked")
  public static <T> T next(String method, T otherwise) {
    Queue<Object> given = GIVEN.get(method);
    return given == null || given.isEmpty() ? otherwise : (T) given.poll();
  }

  /** An assumption is false. */
  @SuppressWarnings("serial") public static final class LeftOut extends RuntimeException {}

  public static boolean anyBoolean() {
    return next("heapsum.Any.anyBoolean", false);
  }

  public static byte anyByte() {
    return next("heapsum.Any.anyByte", (byte) 0);
  }

  public static short anyShort() {
    return next("heapsum.Any.anyShort", (short) 0);
  }

  public static char anyChar() {
    return next("heapsum.Any.anyChar", '\0');
  }

  public static int anyInt() {
    return next("heapsum.Any.anyInt", 0);
  }

  public static long anyLong() {
    return next("heapsum.Any.anyLong", 0L);
  }

  public static float anyFloat() {
    return next("heapsum.Any.anyFloat", 0f);
  }

  public static double anyDouble() {
    return next("heapsum.Any.anyDouble", 0d);
  }

  public static String anyString() {
    return next("heapsum.Any.anyString", null);
  }

  /** Null, or an object of the class or of one below it. */
  public static <T> T any(Class<T> of) {
    return of.cast(next("heapsum.Any.any", null));
  }

  /** Leaves out the inputs for which the condition is false. */
  public static void assume(boolean condition) {
    if (!condition) throw new LeftOut();
  }
}
