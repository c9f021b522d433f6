// The readers, writers and streams of java.io that work in memory, and the results that Math specifies.
import java.io.*;
import java.nio.charset.StandardCharsets;

public class InMemory {
  static void writers() throws IOException {
    StringWriter text = new StringWriter();
    try (PrintWriter out = new PrintWriter(new BufferedWriter(text))) {
      out.println(12);
      out.printf("%s-%d", "a", 3).append('!').write("xyz", 1, 2);
      System.out.println("held back: " + text);
    }
    System.out.println(text);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Writer out = new OutputStreamWriter(bytes, StandardCharsets.UTF_8);
    out.write(new char[] {'a', 'b', 'c'}, 1, 2);
    out.append("de").write('f');
    System.out.println(bytes.size());
    out.close();
    out.close();
    System.out.println(bytes);
    try { out.write('g'); } catch (IOException e) { System.out.println(e.getMessage()); }
    PrintWriter console = new PrintWriter(System.out);
    console.println("second");
    System.out.println("first");
    console.flush();
  }

  static void readers() throws IOException {
    BufferedReader in = new BufferedReader(new InputStreamReader(new ByteArrayInputStream("a\r\n\nbc".getBytes())));
    for (String line; (line = in.readLine()) != null; ) System.out.println("<" + line + ">");
    in.close();
    try { in.read(); } catch (IOException e) { System.out.println(e.getMessage()); }
    PushbackReader again = new PushbackReader(new StringReader("xy"));
    again.unread(again.read() + 1);
    System.out.println(again.read() + " " + again.skip(5) + " " + again.read());
    InputStream buffered = new BufferedInputStream(new ByteArrayInputStream(new byte[] {-1, 2, 3}), 2);
    buffered.mark(3);
    System.out.println(buffered.read() + " " + buffered.read() + " " + buffered.read());
    buffered.reset();
    System.out.println(new DataInputStream(buffered).readByte());
    buffered.close();
  }

  static void functions() {
    double infinity = Double.POSITIVE_INFINITY;
    for (double x : new double[] {0, -0.0, Double.NaN})
      print(Math.sin(x), Math.cos(x), Math.tan(x), Math.asin(x), Math.atan(x), Math.log(x), Math.log10(x), Math.log1p(x),
          Math.expm1(x), Math.sinh(x), Math.cosh(x), Math.tanh(x), Math.atan2(x, 1), Math.atan2(x, -0.0), Math.atan2(-1, x));
    for (double x : new double[] {infinity, -infinity})
      print(Math.sin(x), Math.cos(x), Math.tan(x), Math.asin(x), Math.acos(x), Math.log(x), Math.log10(x), Math.log1p(x),
          Math.expm1(x), Math.sinh(x), Math.cosh(x), Math.tanh(x));
    print(Math.acos(1), Math.log(1), Math.log1p(-1), Math.log10(1), Math.log10(1e7), Math.log10(1e22));
    for (double x : new double[] {-0.0, 3, 5, -7, 4, 0.3, 1.7e308, infinity})
      for (double y : new double[] {2, -0.1, 0, 1e308, infinity}) print(Math.IEEEremainder(x, y));
  }

  static void print(double... all) {
    for (double x : all) System.out.print(Long.toHexString(Double.doubleToLongBits(x)) + " ");
    System.out.println();
  }

  public static void main(String[] words) throws IOException {
    writers();
    readers();
    functions();
    System.out.println(java.util.concurrent.TimeUnit.HOURS.toSeconds(2) + ThreadLocal.withInitial(() -> " s").get());
    System.out.write(new byte[] {72, 10}, 0, 2);
    System.out.close();
    System.out.println("lost");
  }
}
