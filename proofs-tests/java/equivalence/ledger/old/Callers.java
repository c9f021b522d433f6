import java.io.*;
import java.util.*;

class Callers {
  static <T> boolean same(T a, T b) { return Objects.equals(a, b); }
  static <T> boolean equal(T a, T b) { return Objects.equals(a, b); }
  static void text(Writer w) throws IOException { w.write("a"); }
  static void chars(Writer w) throws IOException { w.write(new char[] {'a'}); }
  static void either(PrintWriter w, boolean b) { w.print(b ? "a" : "b"); }
  static void bytes(OutputStream o, int n) throws IOException { o.write(new byte[] {(byte) (n * 2)}); o.flush(); }
  static void close(InputStream in) throws IOException { if (in != null) in.close(); }
  protected void changed() {}
  void touch() { changed(); }
}
