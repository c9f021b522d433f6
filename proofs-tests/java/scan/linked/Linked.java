// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.Array;
import java.util.Arrays;

/** Each public method divides by zero only if code that is linked late behaves as on a JVM. */
public class Linked {
  private Linked() {}

  private interface Shape {
    default int corners() { return 0; }
  }
  private static class Round implements Shape {}
  private static class Square implements Shape, Cloneable {
    int side;
    public int corners() { return 4; }
    Square twin() throws CloneNotSupportedException { return (Square) clone(); }
  }
  private static class Cube extends Square {
    int side = 9;
    public int corners() { return 2 * super.corners(); }
  }
  private enum Suit { CLUBS, HEARTS }
  private static class Counter {
    static int count;
    static int next() { return ++count; }
  }
  private static class Partial {
    static final Object HOME = new java.io.File("home");
    static int size = 5;
  }
  private static class Left {
    static class Cell { static int zero; }
  }
  private static class Right {
    static class Cell { static int zero; }
  }

  public static int dispatch() {
    int all = 0;
    for (Shape shape : new Shape[] {new Round(), new Square(), new Cube()}) all += shape.corners();
    return 1 / (all - 12); // bug
  }

  public static int copy() throws CloneNotSupportedException {
    Square cube = new Cube();
    cube.side = 3;
    Square twin = cube.twin();
    return 1 / (twin.side * ((Cube) twin).side - 27); // bug
  }

  public static int staticsOfAnotherPath(int n) {
    if (n < 0) return Counter.next();
    if (n > 0) return Counter.next();
    return 1 / (Counter.next() - 1); // bug
  }

  public static int classObjects() {
    int first = Round.class.getSimpleName().length();
    int second = new Cube().getClass().getSuperclass().getSimpleName().length();
    return 1 / (first + Suit.valueOf("HEARTS").ordinal() - second); // bug
  }

  private static Object[] cubes() { return new Cube[1]; }

  public static int arrayClasses() {
    Object[] first = Arrays.copyOf(new Shape[1], 2), second = Arrays.copyOf(cubes(), 2);
    Object third = Array.newInstance(second.getClass().getComponentType(), 1);
    try {
      second[0] = first[0] = new Square();
      return 0;
    } catch (ArrayStoreException expected) {
      return 1 / (third instanceof Shape[] ? 0 : 1); // bug
    }
  }

  public static int pool() {
    Object built = new String(new char[] {'o', 'k'}).intern(), written = "ok";
    return 1 / (built == written ? 0 : 1); // bug
  }

  public static int resumedInitializer() {
    return 1 / (Partial.size - 5); // bug
  }

  public static int length(String s) {
    return 1 / s.length(); // bug
  }

  public static int left() {
    return 1 / Left.Cell.zero; // bug
  }

  public static int right() {
    return 1 / Right.Cell.zero; // bug
  }
}
