import java.nio.*;
import java.util.*;

public class Border {
  public enum Size { SMALL, LARGE }
  // Border$Key (call sequences): inconclusive
  // Border$Key.toString: inconclusive
  private record Key(int number, int tenant) {}
  private final Object lock = new Object();

  public static boolean same(int a, int b) { return new Key(0, a).equals(new Key(0, b)); }  // Border.same: different
  public static String amount() { return String.format("%d", 7); }  // Border.amount: inconclusive
  public static String key() { return "I".toLowerCase(); }  // Border.key: inconclusive
  public static String label() { return "a!"; }  // Border.label: equivalent
  public static int twice() { return 2 * "I".toLowerCase().length(); }  // Border.twice: equivalent
  public static void pause() { try { Thread.sleep(1); } catch (InterruptedException e) {} }  // Border.pause: inconclusive
  public static int word(ByteOrder o) { return ByteBuffer.wrap(new byte[] {0, 1}).order(ByteOrder.LITTLE_ENDIAN).getShort(); }  // Border.word: different
  public static Optional<String> kept(Optional<String> o) { return o.filter(s -> true); }  // Border.kept: equivalent
  public static int width(Size s) { return switch (s) { case SMALL -> 1; case LARGE -> 2; }; }  // Border.width: equivalent
  public int dead() { return lock == null ? 2 : 0; }  // Border.dead: inconclusive
  public static boolean retries(int n) { return hasCause(() -> send(n)); }  // Border.retries: different

  private static void send(int n) { if (n < 0) throw new IllegalStateException(); }

  private static boolean hasCause(Runnable step) {
    try {
      step.run();
      return false;
    } catch (RuntimeException e) {
      return e.getCause() != null;
    }
  }
}
