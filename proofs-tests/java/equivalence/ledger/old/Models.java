import java.io.*;
import java.lang.ref.*;
import java.nio.charset.*;
import java.util.*;
import java.util.concurrent.locks.*;
import java.util.logging.*;

class Models {
  static Object writer() { return new OutputStreamWriter(System.out, StandardCharsets.UTF_8); }
  static Object reader(InputStream in) { return new InputStreamReader(in, StandardCharsets.UTF_8); }
  static Object charset() { return StandardCharsets.UTF_8; }
  static Object locale() { return Locale.US; }
  static Object logger() { return Logger.getLogger("a"); }
  static Object lock() { return new ReentrantLock(true); }
  static Object unfair() { return new ReentrantLock(false); }
  static Object weak() { return new WeakReference<>("a"); }
  static Object soft() { return new SoftReference<>("a"); }
  static Object local() { ThreadLocal<String> t = new ThreadLocal<>(); t.set("a"); return t; }
  static void forget(ThreadLocal<String> t) { if (t != null) t.remove(); }
  static Object type() { return String.class; }
  static Object stream() { return System.out; }
  static Object random() { return new Random(1); }
  static Object field() { return new ObjectStreamField("a", String.class); }
  static double power() { return Math.pow(2, 10); }
  static double strict() { return Math.pow(10, -5); }
}
