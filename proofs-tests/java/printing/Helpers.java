// Small classes of the JDK that libraries use by the way.
import java.lang.reflect.Array;
import java.util.logging.Logger;

public class Helpers {
  static int made;

  public static void main(String[] words) {
    for (Object array : new Object[] {new int[2], new String[3][1], new double[0], "text", null})
      try { System.out.println(Array.getLength(array)); } catch (RuntimeException e) { System.out.println(e instanceof NullPointerException); }
    ThreadLocal<Integer> counted = new ThreadLocal<>() { @Override protected Integer initialValue() { return ++made; } };
    System.out.println(counted.get() + " " + counted.get());
    counted.set(null);
    System.out.println(counted.get());
    counted.remove();
    System.out.println(counted.get() + " " + new ThreadLocal<String>().get());
    System.out.println(new String(new byte[] {65, 66, 67}, 1, 2));
    try { new String(new byte[1], 1, 1); } catch (StringIndexOutOfBoundsException e) { System.out.println("outside"); }
    Logger.getLogger("helpers").fine("not shown");
  }
}
