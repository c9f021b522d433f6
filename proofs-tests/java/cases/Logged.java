// half violation 14; third inconclusive; said inconclusive; counted violation 17
import java.nio.charset.*;
import java.util.logging.Logger;

/** What an initialiser cannot execute ends only the paths that need it. */
class Logged {
  private static final int[] BEFORE = new int[1];
  private static final Logger LOG = Logger.getLogger(Logged.class.getName());
  private static final ThreadLocal<String> LAST = new ThreadLocal<>();
  private static final Charset TEXT = StandardCharsets.UTF_8;
  private static final java.io.File HOME = new java.io.File("home");
  private static final int AFTER = Integer.parseInt("7");

  static int half(int x, int y) { return x / y; }
  static int third(int x) { return x / 3; }
  static void said() { LOG.info("no null dereference"); }
  static void counted(int x) { assert x != AFTER + BEFORE.length || x != 8; }
}
