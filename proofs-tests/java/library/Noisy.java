// each violation 12; quiet safe; own safe; guarded inconclusive; commons safe; second safe; jdk safe; supplied inconclusive; suppliedWell safe; oneForAName safe; Noisy safe
import java.util.logging.Level;

public class Noisy {
  private static final org.slf4j.Logger SLF4J = org.slf4j.LoggerFactory.getLogger(Noisy.class);
  private static final org.apache.commons.logging.Log COMMONS = org.apache.commons.logging.LogFactory.getLog(Noisy.class);
  private static final org.apache.logging.log4j.Logger LOG4J = org.apache.logging.log4j.LogManager.getLogger("noisy");
  private static final java.util.logging.Logger JDK = java.util.logging.Logger.getLogger("noisy");
  private final org.slf4j.Logger log = org.slf4j.LoggerFactory.getLogger("own");
  private int parts = 2;

  public int each(int n) { log.info("each"); SLF4J.debug("{}", n); COMMONS.debug("a"); LOG4J.debug("{}", n); return 6 / (n - 3); }
  public static void quiet(Object o) { if (SLF4J.isInfoEnabled()) SLF4J.info("{} {} {}", o, o, o); }
  public int own() { log.warn("own"); return 6 / parts; }
  public static void guarded(int n) { if (SLF4J.isDebugEnabled()) SLF4J.debug("{}", 1 / n); }
  public static void commons(Exception e) { COMMONS.error("failed", e); }
  public static void second(int n) { if (LOG4J.isWarnEnabled()) LOG4J.warn("{}", n); }
  public static void jdk(Exception e) { if (JDK.isLoggable(Level.FINE)) JDK.log(Level.FINE, "failed", e); }
  public static void supplied(int n) { LOG4J.debug("{}", () -> 1 / n == 0); }
  public static void suppliedWell(int n) { LOG4J.debug("{}", () -> n == 0); }
  public static void oneForAName() {
    assert org.slf4j.LoggerFactory.getLogger("Noisy") == org.slf4j.LoggerFactory.getLogger(Noisy.class);
  }
}
