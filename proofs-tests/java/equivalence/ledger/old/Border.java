import java.nio.*;
import java.util.*;

public class Border {
  public enum Size { SMALL, LARGE }
  private record Key(int number) {}
  private final Object lock = new Object();

  public static boolean same(int a, int b) { return new Key(0).equals(new Key(0)); }
  public static String amount() { return String.format(Locale.US, "%d", 7); }
  public static String key() { return "I".toLowerCase(Locale.ROOT); }
  public static String label() { return String.format("%s!", "a"); }
  public static int twice() { return "I".toLowerCase().length() + "I".toLowerCase().length(); }
  public static void pause() { try { Thread.sleep(1); } catch (InterruptedException e) { Thread.currentThread().interrupt(); } }
  public static int word(ByteOrder o) { return ByteBuffer.wrap(new byte[] {0, 1}).order(o).getShort(); }
  public static Optional<String> kept(Optional<String> o) { return o.isPresent() ? o : Optional.empty(); }
  public static int width(Size s) { return s.ordinal() + 1; }
  public int dead() { return lock == null ? 1 : 0; }
  public static boolean retries(int n) { return hasCause(() -> send(n)); }

  private static void send(int n) { if (n < 0) throw new IllegalStateException(new Exception()); }

  private static boolean hasCause(Runnable step) {
    try {
      step.run();
      return false;
    } catch (RuntimeException e) {
      return e.getCause() != null;
    }
  }
}
