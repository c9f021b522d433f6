import java.io.*;
import java.lang.ref.*;
import java.nio.charset.*;
import java.util.*;
import java.util.concurrent.locks.*;
import java.util.logging.*;

// The comments have the expected verdicts, model-labelled.
class Models {
  // Models.writer: different
  static Object writer() { return new OutputStreamWriter(System.out, StandardCharsets.US_ASCII); }
  // Models.reader: different
  static Object reader(InputStream in) { return new InputStreamReader(in, StandardCharsets.US_ASCII); }
  // Models.charset: different
  static Object charset() { return StandardCharsets.US_ASCII; }
  // Models.locale: different
  static Object locale() { return Locale.ROOT; }
  // Models.logger: different
  static Object logger() { return Logger.getLogger("b"); }
  // Models.lock: different
  static Object lock() { return new ReentrantLock(); }
  // Models.unfair: equivalent
  static Object unfair() { return new ReentrantLock(); }
  // Models.weak: different
  static Object weak() { return new WeakReference<>("b"); }
  // Models.soft: different
  static Object soft() { return new SoftReference<>("b"); }
  // Models.local: different
  static Object local() { ThreadLocal<String> t = new ThreadLocal<>(); t.set("b"); return t; }
  // Models.forget: inconclusive
  static void forget(ThreadLocal<String> t) {  }
  // Models.type: different
  static Object type() { return Integer.class; }
  // Models.stream: inconclusive
  static Object stream() { return System.err; }
  // Models.random: inconclusive
  static Object random() { return new Random(2); }
  // Models.field: inconclusive
  static Object field() { return new ObjectStreamField("b", String.class); }
  // Models.power: equivalent
  static double power() { return 1024; }
  // Models.strict: inconclusive
  static double strict() { return StrictMath.pow(10, -5); }
}
