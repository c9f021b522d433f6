package app;

public class Motto {
  public static int initial() throws java.io.IOException {
    try (var in = Motto.class.getResourceAsStream("/motto.txt")) {
      return in.read();
    }
  }

  public static String bySystem() { return ClassLoader.getSystemResource("motto.txt").getPath(); }

  public static String byContext() { return Thread.currentThread().getContextClassLoader().getResource("motto.txt").getPath(); }

  public static String home() { return Motto.class.getProtectionDomain().getCodeSource().getLocation().getPath(); }
}
