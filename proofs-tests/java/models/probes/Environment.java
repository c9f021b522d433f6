import java.io.*;
import java.nio.charset.Charset;
import java.util.*;
import java.util.logging.*;

public class Environment {
  // judges java/lang/System: getProperty getSecurityManager
  // judges java/io/File:
  public static String separators() {
    return System.getProperty("file.separator") + System.getProperty("line.separator", "x") + System.getProperty("path.separator")
        + File.separator + File.separatorChar + File.pathSeparator + File.pathSeparatorChar + (System.getSecurityManager() == null);
  }

  // with: ""
  // with: (String) null
  // with: "os.name"
  // concrete only
  public static boolean property(String key) { return System.getProperty(key, "x") != null && System.getProperty("user.home") != null; }

  // judges java/lang/StrictMath: IEEEremainder
  // with: 7.5, 3
  // concrete only
  public static double remainder(double x, double y) { return StrictMath.IEEEremainder(x, y); }

  // judges java/nio/charset/Charset: forName name
  public static String charsets() {
    String all = "";
    for (String name : new String[] {"UTF-8", "utf-8", "UTF8", "US-ASCII", "ASCII", "ISO-8859-1", "UTF-16", "UTF-16BE", "UTF-16LE"}) all += Charset.forName(name).name();
    return all;
  }

  // judges java/lang/Class: isAssignableFrom
  public static long assignable() {
    Class<?>[] all = {Object.class, int.class, int[].class, Object[].class, List[][].class, List.class, Stack.class, Cloneable.class, Map.Entry.class};
    long digest = 0;
    for (Class<?> to : all) for (Class<?> from : all) digest = 3 * digest + (to.isAssignableFrom(from) ? 1 : 0);
    return digest;
  }

  // judges java/util/logging/Logger: log isLoggable
  // with: true
  // with: false
  public static boolean logged(boolean hasLevel) {
    Logger logger = Logger.getLogger("probe");
    logger.log(hasLevel ? Level.FINE : null, "{0}", 1);
    return logger.isLoggable(Level.ALL);
  }
}
