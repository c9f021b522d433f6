import java.io.*;
import java.util.*;

// The comments have the expected verdicts, model-labelled.
class Callers {
  // Callers.same: different
  static <T> boolean same(T a, T b) { return a == b; }
  // Callers.equal: equivalent
  static <T> boolean equal(T a, T b) { return a == null ? b == null : a.equals(b); }
  // Callers.text: inconclusive
  static void text(Writer w) throws IOException { w.write("b"); }
  // Callers.chars: inconclusive
  static void chars(Writer w) throws IOException { w.write(new char[] {'b'}); }
  // Callers.either: equivalent
  static void either(PrintWriter w, boolean b) { w.print(!b ? "b" : "a"); }
  // Callers.bytes: equivalent
  static void bytes(OutputStream o, int n) throws IOException { o.write(new byte[] {(byte) (n + n)}); o.flush(); }
  // Callers.close: inconclusive
  static void close(InputStream in) throws IOException {  }
  protected void changed() {}
  // Callers.touch: inconclusive
  void touch() {  }
}
