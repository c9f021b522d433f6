import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TimeZone;

/** Serves the requests of jvm/fuzzer.cpp on file descriptor 3, in the manner of Replay, and watches over each. */
final class Fuzzer implements Runnable {
  static final String PROGRAM = "program", DRIVER = "HeapsumDriver";
  private static final int STACK = 512 << 10;
  private static final int POLL_MILLIS = 20, POLLS_TO_WAKE = 5, POLLS_TO_GIVE_UP = 150;
  private static final Locale LOCALE = Locale.getDefault();
  private static final Properties PROPERTIES = (Properties) System.getProperties().clone();
  private static final Map<String, byte[]> PROBED = new HashMap<>();  // by URL
  private static Classes classes;
  private static int order = -1;

  private final List<URL> path = new ArrayList<>();
  private final Map<String, byte[]> driver = new HashMap<>();
  private Map<Integer, Value> given = new HashMap<>();
  private final List<String> strings = new ArrayList<>();
  private final List<Long> hints = new ArrayList<>();
  private String[] request;
  private final List<Map<Integer, Value>> batch = new ArrayList<>();
  private int spare, samples;
  private boolean hasAlternatives;
  private volatile Campaign campaign;
  private volatile String refusal;

  /** The program's classes with probes, and the drivers. */
  private static final class Classes extends ProgramLoader {
    final List<String> accepted = new ArrayList<>();
    Map<String, byte[]> driver;

    Classes(List<URL> path) {
      super(PROGRAM, path.toArray(new URL[0]));
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      if (name.equals(Probes.Hit.class.getName())) return Probes.Hit.class;
      if (name.equals(Trial.Draw.class.getName())) return Trial.Draw.class;
      if (name.equals(Branches.class.getName())) return Branches.class;
      if (name.equals(Surroundings.Varied.class.getName())) return Surroundings.Varied.class;
      if (driver.containsKey(name)) return define(name, driver.get(name), null);
      URL file = fileOf(name);
      return define(name, Branches.marked(name, probed(name, file)), file);
    }

    private byte[] probed(String name, URL file) throws ClassNotFoundException {
      byte[] code = PROBED.get(file.toString());
      if (code != null) return code;
      try (InputStream in = file.openStream()) {
        code = in.readAllBytes();
        code = Probing.probed(code);
      } catch (IOException | RuntimeException e) {
        // A class that has no room for probes runs without them.
        if (code == null) throw new ClassNotFoundException(name, e);
      }
      PROBED.put(file.toString(), code);
      return code;
    }
  }

  public static void main(String[] words) throws Exception {
    FileDescriptor channel = new FileDescriptor();
    Reflection.set(channel, FileDescriptor.class, "fd", 3);
    BufferedReader in = new BufferedReader(new InputStreamReader(new FileInputStream(channel), StandardCharsets.UTF_8));
    OutputStream out = new FileOutputStream(channel);
    try {
      for (String answer = "0 ready"; answer != null; answer = new Fuzzer().serve(in))
        out.write((answer + "\n").getBytes(StandardCharsets.UTF_8));
    } finally {
      Runtime.getRuntime().halt(0);
    }
  }

  /** Returns null at the end of the input. */
  private String serve(BufferedReader in) throws Exception {
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      request = line.split(" ");
      switch (request[0]) {
        case "path" -> path.add(Path.of(URLDecoder.decode(request[1], StandardCharsets.UTF_8)).toUri().toURL());
        case "class" -> driver.put(request[1].replace('/', '.'), HexFormat.of().parseHex(request[2]));
        case "value" -> given.put(Integer.valueOf(request[1]), Value.parse(request[2], request[3]));
        case "string" -> strings.add(Value.parse("0", request[1]).text);
        case "number" -> hints.add(Long.valueOf(request[1]));
        case "spare" -> spare = Integer.parseInt(request[1]);
        case "alternatives" -> hasAlternatives = true;
        case "samples" -> samples = Integer.parseInt(request[1]);
        case "sample" -> batch.add(given = new HashMap<>());
        case "reset" -> reset();
        case "order" -> useOrder(Integer.parseInt(request[1]));
        case "measure" -> Branches.measured = URLDecoder.decode(request[1], StandardCharsets.UTF_8);
        default -> {
          String number = request[request.length - 1];
          request[request.length - 1] = "";
          String answer = supervise(Long.parseLong(request[request.length - 2]));
          return number + (Thread.activeCount() > 1 ? " last " : " ") + answer;
        }
      }
    }
    return null;
  }

  private static void useOrder(int number) {
    if (number != order) HeapsumOrder.choose(number);
    order = number;
  }

  private static void reset() throws IOException {
    if (classes != null) classes.close();
    classes = null;
    Probes.forgetProbes();
    Pool.clear();
    System.setProperties((Properties) PROPERTIES.clone());
    Locale.setDefault(LOCALE);
    TimeZone.setDefault(null);
  }

  /** Fuel ends the program's own loops. This ends a run that waits, or that stays inside the JDK. */
  private String supervise(long millis) throws InterruptedException {
    System.setIn(InputStream.nullInputStream());
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
    System.setErr(System.out);
    if (classes == null) classes = new Classes(path);
    classes.driver = driver;
    Branches.negated = null;
    Thread thread = new Thread(null, this, "fuzzer", STACK);
    thread.setDaemon(true);
    thread.setContextClassLoader(classes);
    thread.start();
    String end = "done";
    long begin = System.nanoTime(), progress = -1;
    for (int idle = 0, waits = 0; idle < POLLS_TO_GIVE_UP && waits < 2 * POLLS_TO_WAKE; ) {
      thread.join(POLL_MILLIS);
      if (!thread.isAlive()) break;
      if (campaign == null) continue;
      long now = Probes.runs + PROBED.size();
      idle = now == progress ? idle + 1 : 0;
      progress = now;
      if (thread.getState() == Thread.State.WAITING || thread.getState() == Thread.State.TIMED_WAITING) waits++;
      if (waits >= POLLS_TO_WAKE) end = "blocked";
      else if (idle == POLLS_TO_GIVE_UP) end = "stuck";
      else if ((System.nanoTime() - begin) / 1_000_000 > millis) end = "late";
      campaign.isStopped = !end.equals("done");
      if (campaign.isStopped) thread.interrupt();
    }
    if (campaign != null && end.equals("done") && campaign.onlyExits()) end = "exited";
    return campaign == null ? "refused " + refusal : (refusal == null ? end : "stuck") + campaign.result();
  }

  @Override
  public void run() {
    try {
      Method main = Class.forName(request[1].replace('/', '.'), true, classes).getDeclaredMethod("main");
      main.setAccessible(true);
      campaign = new Campaign(main, spare, hasAlternatives, samples);
      campaign.hints = hints;
      if (request[0].equals("shrink")) campaign.shrink(given, List.of(request).subList(2, request.length - 1));
      else if (request[0].equals("ordinary")) campaign.tryOrdinary(given);
      else if (request[0].equals("offer")) campaign.offer(URLDecoder.decode(request[2], StandardCharsets.UTF_8), given);
      else if (request[0].equals("resample")) campaign.resample(batch);
      else if (request[0].equals("negate")) campaign.negate();
      else if (request[0].equals("repeat")) campaign.repeat(URLDecoder.decode(request[2], StandardCharsets.UTF_8), given);
      else campaign.search(URLDecoder.decode(request[2], StandardCharsets.UTF_8), Long.parseLong(request[3]),
          Long.parseLong(request[4]), Boolean.parseBoolean(request[5]), classes.accepted, strings);
    } catch (Throwable e) {
      refusal = e.toString().replace('\n', ' ');
    }
  }
}
