// row violation 6; digit violation 7; end violation 8; unsigned safe; put violation 10; line violation 11; report violation 12; logged violation 13; kept safe; copied violation 15
import java.io.*;

/** Readers, writers and streams, as parameters and as objects. */
class Streams {
  static void row(Writer out, int[] cells) { try { if (out != null && cells != null) out.write(cells[0]); } catch (IOException e) { } }
  static int digit(Reader in) { try { return in == null ? 0 : 9 / (in.read() - '0'); } catch (IOException e) { return 0; } }
  static int end(InputStream in) { try { return in == null ? 0 : 9 / (in.read() + 1); } catch (IOException e) { return 0; } }
  static void unsigned(InputStream in) { try { assert in == null || in.read() < 256; } catch (IOException e) { } }
  static void put(OutputStream out, byte[] b) { try { if (out != null && b != null) out.write(b, 0, 1); } catch (IOException e) { } }
  static int line(BufferedReader in) { try { return in == null ? 0 : in.readLine().length(); } catch (IOException e) { return 0; } }
  static void report(PrintWriter out, int n) { if (out != null) { out.print("a"); assert n != 3; } }
  static void logged(int code) { new PrintWriter(System.out, true).println("started"); assert code != 7; }
  static void kept(char c) { StringWriter all = new StringWriter(); all.write(c); assert all.toString().charAt(0) == c; }
  static void copied(byte b) { assert new ByteArrayInputStream(new byte[] {b}).read() == b; }
}
