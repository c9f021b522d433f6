// What programs ask of their surroundings by the way: locales, character sets, a pause; and copies that do not fit.
import java.nio.charset.StandardCharsets;
import java.util.*;
import java.util.concurrent.CopyOnWriteArrayList;

public class Surroundings {
  public static void main(String[] words) throws InterruptedException {
    for (Locale l : new Locale[] {Locale.ROOT, Locale.ENGLISH, Locale.US})
      System.out.println("Ii".toLowerCase(l) + "Ii".toUpperCase(l) + String.format(l, " %.2f %,d %5s", 1.5, -1234567, l == Locale.US));
    for (var set : List.of(StandardCharsets.UTF_8, StandardCharsets.US_ASCII, StandardCharsets.ISO_8859_1))
      System.out.println(Arrays.toString("a~\0".getBytes(set)) + new String(new byte[] {72, 105}, set));
    byte[] bytes = "abc".getBytes();
    String text = new String(bytes);
    bytes[0] = 'x';
    System.out.println(text + "abc" + new String(bytes) + text.equals("abc"));

    for (long n : new long[] {0, -7, Integer.MIN_VALUE, Long.MIN_VALUE})
      System.out.println(new StringBuilder("\u0416").append((int) n).append(n).substring(1) + ("\u0416" + n + (int) n).hashCode());

    List<Integer> all = new CopyOnWriteArrayList<>(List.of(1, 2));
    for (int n : all) all.add(n + 2);
    System.out.println(all);

    System.gc();
    Thread.yield();
    Thread.sleep(1);
    try { Thread.sleep(-1); } catch (IllegalArgumentException e) { System.out.println("no pause"); }
    try { "a".toLowerCase(null); } catch (NullPointerException e) { System.out.println("no locale"); }
    for (Object from : new Object[] {new int[1], "text", new Object[1]})
      try { System.arraycopy(from, 0, new long[1], 0, 0); } catch (ArrayStoreException e) { System.out.println("unfit"); }
  }
}
