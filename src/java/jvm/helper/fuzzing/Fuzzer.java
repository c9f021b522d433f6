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
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TimeZone;

/** Serves the requests of jvm/fuzzer.cpp on file descriptor 3, in the manner of Replay, and watches over each. */
final class Fuzzer implements Runnable {
  static final String PROGRAM = "program", DRIVER = "HeapsumDriver";
  private static final int STACK = 512 << 10;
  private static final int POLLS_TO_WAKE = 5, MILLIS_TO_GIVE_UP = 3000;
  private static final Locale LOCALE = Locale.getDefault();
  private static final Properties PROPERTIES = (Properties) System.getProperties().clone();
  private static final Map<String, byte[]> PROBED = new HashMap<>();  // by URL
  private static Classes classes;
  private static Walks walks;
  private static long order = Long.MIN_VALUE;

  private final List<URL> path = new ArrayList<>();
  private final Map<String, byte[]> driver = new HashMap<>();
  private Map<Integer, Value> given = new HashMap<>();
  private final List<String> strings = new ArrayList<>();
  private final List<Long> hints = new ArrayList<>();
  private String[] request;
  private final List<Map<Integer, Value>> batch = new ArrayList<>();
  private int spare, samples;
  private boolean hasAlternatives, isCareless;
  private final Walks.Wish wish = new Walks.Wish();
  private volatile Job job;
  private volatile String refusal;

  /** The work on one request. */
  interface Job {
    /** Returns the words that jvm/fuzzer.cpp reads. */
    String result();

    /** Another thread ends the runs with this. */
    default void stop() {
    }

    /** Runs tried to end the JVM, and no other run came to its end. */
    default boolean onlyExits() {
      return false;
    }
  }

  /** The program's classes with probes, and the drivers. */
  static final class Classes extends ProgramLoader {
    final List<String> accepted = new ArrayList<>();
    Map<String, byte[]> driver = Map.of();

    Classes(List<URL> path) {
      super(PROGRAM, path.toArray(new URL[0]));
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      if (name.equals(Probes.Hit.class.getName())) return Probes.Hit.class;
      if (name.equals(Trial.Draw.class.getName())) return Trial.Draw.class;
      if (name.equals(Branches.class.getName())) return Branches.class;
      if (name.equals(Surroundings.Varied.class.getName())) return Surroundings.Varied.class;
      if (name.equals(Unknown.Answers.class.getName())) return Unknown.Answers.class;
      if (driver.containsKey(name)) return define(name, driver.get(name), null);
      URL file = fileOf(name);
      byte[] code = probed(name, file);
      if (this == classes || walks == null) return define(name, Branches.marked(name, code), file);
      return define(name, Branches.marked(name, walks.wish.restrictions.withoutUnknown(name, code), walks.wish.watched.contains(name)), file);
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
        case "path" -> path.add(Path.of(decoded(1)).toUri().toURL());
        case "class" -> driver.put(request[1].replace('/', '.'), HexFormat.of().parseHex(request[2]));
        case "value" -> given.put(Integer.valueOf(request[1]), Value.parse(request[2], request[3]));
        case "string" -> strings.add(Value.parse("0", request[1]).text);
        case "number" -> hints.add(Long.valueOf(request[1]));
        case "spare" -> spare = Integer.parseInt(request[1]);
        case "alternatives" -> hasAlternatives = true;
        case "samples" -> samples = Integer.parseInt(request[1]);
        case "sample" -> batch.add(given = new HashMap<>());
        case "members" -> wish.members.put(decoded(1), decodedFrom(2));
        case "producers" -> wish.producers.put(decoded(1), decodedFrom(2));
        case "name" -> wish.names.add(decoded(1));
        case "watched" -> wish.watched.add(decoded(1).replace('/', '.'));
        case "ignored" -> wish.restrictions.ignored.add(decoded(1));
        case "assumed" -> wish.restrictions.assumed.add(decoded(1));
        case "unknown" -> wish.restrictions.addUnknown(decoded(1));
        case "static" -> wish.restrictions.statics.add(decoded(1));
        case "results" -> wish.restrictions.comparesOnlyResults = true;
        case "iterator" -> wish.iterators.addMember(decoded(1), Integer.parseInt(request[2]), Boolean.parseBoolean(request[3]));
        case "transitions" -> wish.iterators.addRow(List.of(request).subList(1, request.length));
        case "replacing" -> wish.iterators.replacing.add(decoded(1));
        case "excluded" -> wish.excluded.add(decoded(1));
        case "invariant" -> wish.invariants.add(decoded(1));
        case "distance" -> wish.distances.put(decoded(1), Integer.valueOf(request[2]));
        case "turn" -> wish.turn = Long.parseLong(request[1]);
        case "careful" -> wish.isCareful = true;
        case "careless" -> isCareless = true;
        case "null" -> wish.mayPassNull = true;
        case "parts" -> {
          wish.before.addAll(path.subList(0, Integer.parseInt(request[1])));
          for (int n = 2; n < request.length; n++) wish.after.add(path.get(Integer.parseInt(request[n])));
        }
        case "reset" -> reset();
        case "order" -> useOrder(Long.parseLong(request[1]));
        case "measure" -> {
          Branches.measured = decoded(1);
          Branches.alsoMeasured = decodedFrom(2);
        }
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

  private Set<String> decodedFrom(int first) {
    Set<String> all = new HashSet<>();
    for (int word = first; word < request.length; word++) all.add(decoded(word));
    return all;
  }

  private String decoded(int word) {
    return URLDecoder.decode(request[word], StandardCharsets.UTF_8);
  }

  private static void useOrder(long number) {
    if (number != order) HeapsumOrder.choose(number);
    order = number;
  }

  private static void reset() throws IOException {
    if (classes != null) classes.close();
    classes = null;
    walks = null;
    Probes.forgetProbes();
    Pool.clear();
    DrawnOrders.reset();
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
    DrawnOrders.beginRequest();
    Thread thread = new Thread(null, this, "fuzzer", STACK);
    thread.setDaemon(true);
    thread.setContextClassLoader(classes);
    thread.start();
    String end = "done";
    long begin = System.nanoTime(), progress = -1;
    Stopwatch idle = null;
    boolean isStuck = false;
    for (int waits = 0; !isStuck && waits < 2 * POLLS_TO_WAKE; ) {
      thread.join(Stopwatch.POLL_MILLIS);
      if (!thread.isAlive()) break;
      if (job == null) continue;
      long now = Probes.runs + PROBED.size();
      if (now != progress) idle = new Stopwatch(thread);
      isStuck = idle.millis() >= MILLIS_TO_GIVE_UP;
      progress = now;
      if (thread.getState() == Thread.State.WAITING || thread.getState() == Thread.State.TIMED_WAITING) waits++;
      if (waits >= POLLS_TO_WAKE) end = "blocked";
      else if (isStuck) end = "stuck";
      else if ((System.nanoTime() - begin) / 1_000_000 > millis) end = "late";
      if (end.equals("done")) continue;
      job.stop();
      thread.interrupt();
    }
    if (job != null && end.equals("done") && job.onlyExits()) end = "exited";
    return job == null ? "refused " + refusal : (refusal == null ? end : "stuck") + job.result();
  }

  /** Without an aim, the walks of the last request go on. */
  private void walk() {
    Version.work = 0;
    wish.constants.addAll(hints);
    wish.constants.addAll(strings);
    job = walks = switch (request[2]) {
      case "differences", "other-results" ->
          isCareless ? new CarelessWalks(wish, request[2].equals("differences")) : new DifferingWalks(wish, request[2].equals("differences"));
      case "checks", "keeps" -> new CheckingWalks(wish, request[2].equals("keeps"));
      case "tests" -> new TestingWalks(wish);
      case "failures", "law" -> new FailingWalks(wish, request[2].equals("law"));
      default -> walks;
    };
    walks.search(decoded(1), Long.parseLong(request[3]));
  }

  private void repeatWalk() {
    job = () -> "";
    String result = Walks.repeated(decoded(1), classes);
    job = () -> result;
  }

  @Override
  public void run() {
    try {
      if (request[0].equals("walk")) walk();
      else if (request[0].equals("rewalk")) repeatWalk();
      else runDriver();
    } catch (Throwable e) {
      refusal = e.toString().replace('\n', ' ');
    }
  }

  private void runDriver() throws ReflectiveOperationException {
    Method main = Class.forName(request[1].replace('/', '.'), true, classes).getDeclaredMethod("main");
    main.setAccessible(true);
    Campaign campaign = new Campaign(main, spare, hasAlternatives, samples);
    job = campaign;
    campaign.hints = hints;
    if (request[0].equals("shrink")) campaign.shrink(given, List.of(request).subList(2, request.length - 1));
    else if (request[0].equals("ordinary")) campaign.tryOrdinary(given);
    else if (request[0].equals("offer")) campaign.offer(decoded(2), given);
    else if (request[0].equals("resample")) campaign.resample(batch);
    else if (request[0].equals("negate")) campaign.negate();
    else if (request[0].equals("repeat")) campaign.repeat(decoded(2), given);
    else campaign.search(decoded(2), Long.parseLong(request[3]),
        Long.parseLong(request[4]), Boolean.parseBoolean(request[5]), classes.accepted, strings);
  }
}
