// SPDX-License-Identifier: Apache-2.0
package driver;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.StringWriter;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Compiles programs and runs call sequences on them, all in one JVM. A request is a line of tab-separated fields; the
 * reply is some such lines, and then "end". FACTS are three fields each, and EVENT lines end with a sequence's number.
 *
 * <pre>
 * compile  CLASSES RELEASE SOURCE...       error MESSAGE
 * search   CLASSES SEED SEQUENCES FACTS    EVENT, calls COUNT
 * replay   CLASSES SEQUENCE FACTS          EVENT
 * minimise CLASSES SEQUENCE FACTS          java STATEMENT; the sequence is replaced by the shorter one
 * confirm  CLASSES                         threw CLASS, if p.Replay.main does
 * compare  CLASSES NEW SEED SEQUENCES      difference SEQUENCE CALLS IS-LONG OLD NEW STATEMENT...
 * contrast CLASSES NEW SEQUENCE            the same, for a known sequence
 * draw     CLASSES SEED COUNT              the fields of JdkExperiments.next
 * forget   CLASSES                         nothing; the numbers of sequences start again
 * </pre>
 */
public final class Driver {
  /** The steps that lead to an event. */
  private record Sequence(List<Step> steps, String event) {}

  /** Each run replaces System.out and System.err. */
  private static final PrintStream REPLIES = System.out;
  private static final int MOST_DIFFERENCES = 6;

  private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
  private final StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8);
  private final List<Sequence> sequences = new ArrayList<>();
  private JdkApi jdk;

  private Driver() {}

  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    PrintStream errors = System.err;
    Thread.currentThread().setUncaughtExceptionHandler((thread, thrown) -> thrown.printStackTrace(errors));
    Driver driver = new Driver();
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      List<String> fields = List.of(line.split("\t"));
      driver.serve(fields.get(0), Path.of(fields.get(1)), fields.subList(2, fields.size()));
      REPLIES.println("end");
    }
  }

  private void serve(String command, Path classes, List<String> fields) throws IOException, ReflectiveOperationException {
    switch (command) {
      case "compile" -> compile(classes, fields.get(0), fields.subList(1, fields.size()));
      case "search" -> search(Program.read(classes), Long.parseLong(fields.get(0)), Integer.parseInt(fields.get(1)), facts(fields, 2));
      case "replay" -> report(replay(Program.read(classes), sequences.get(Integer.parseInt(fields.get(0))).steps, facts(fields, 1)),
          new HashSet<>());
      case "minimise" -> minimise(Program.read(classes), Integer.parseInt(fields.get(0)), facts(fields, 1));
      case "confirm" -> confirm(Program.read(classes));
      case "compare" -> compare(versions(classes, fields), Long.parseLong(fields.get(1)), Integer.parseInt(fields.get(2)));
      case "contrast" -> contrast(versions(classes, fields), sequences.get(Integer.parseInt(fields.get(1))).steps);
      case "draw" -> draw(Long.parseLong(fields.get(0)), Integer.parseInt(fields.get(1)));
      case "forget" -> sequences.clear();
      default -> throw new IllegalArgumentException("unknown command " + command);
    }
  }

  private void draw(long seed, int count) throws IOException, ClassNotFoundException {
    if (jdk == null) jdk = new JdkApi();
    JdkExperiments experiments = new JdkExperiments(jdk, seed);
    for (int i = 0; i < count; i++) REPLIES.println(String.join("\t", experiments.next()));
  }

  private static List<Fact> facts(List<String> fields, int from) {
    List<Fact> all = new ArrayList<>();
    for (int i = from; i < fields.size(); i += 3) all.add(new Fact(fields.get(i), fields.get(i + 1), fields.get(i + 2)));
    return all;
  }

  /** An unchecked conversion is an error: heapsum trusts type arguments. */
  private void compile(Path classes, String release, List<String> sources) {
    List<String> options = List.of("-g", "-proc:none", "-Xlint:-options,unchecked,-deprecation,-removal", "-Werror",
        "-source", release, "-target", release, "-d", classes.toString());
    StringWriter messages = new StringWriter();
    if (compiler.getTask(messages, files, null, options, null, files.getJavaFileObjectsFromStrings(sources)).call()) return;
    messages.toString().lines().forEach(line -> REPLIES.println("error\t" + line.replace('\t', ' ')));
  }

  private void search(Program program, long seed, int count, List<Fact> facts) throws ClassNotFoundException {
    Catalog catalog = new Catalog(program);
    Random random = new Random(seed);
    Set<String> seen = new HashSet<>();
    int calls = 0;
    for (int i = 0; i < count; i++) {
      Run run = new Run(program, facts);
      new Search(catalog, run, random).explore();
      report(run, seen);
      calls += run.calls;
    }
    REPLIES.println("calls\t" + calls);
  }

  private static Versions versions(Path classes, List<String> fields) throws IOException {
    return new Versions(Program.read(classes), Program.read(Path.of(fields.get(0))));
  }

  private void compare(Versions versions, long seed, int count) throws ClassNotFoundException {
    Catalog catalog = new Catalog(versions.before());
    Random random = new Random(seed);
    int known = sequences.size();
    for (int i = 0; i < count && sequences.size() < known + MOST_DIFFERENCES; i++) {
      Run run = new Run(versions.before(), List.of());
      new Search(catalog, run, random).explore();
      contrast(versions, run.steps);
    }
  }

  private void contrast(Versions versions, List<Step> steps) {
    Versions.Difference found = versions.leastDifference(steps);
    if (found == null) return;
    String seen = Stream.of(found.was(), found.is()).map(one -> one.replaceAll("[^ -~]", "?")).collect(Collectors.joining("\t"));
    REPLIES.println("difference\t" + sequences.size() + "\t" + found.callsOnOneObject() + "\t" + found.hasLongInput() + "\t" + seen
        + "\t" + String.join("\t", found.run().toJava()));
    sequences.add(new Sequence(found.run().steps, seen));
  }

  private void report(Run run, Set<String> seen) {
    run.events.forEach((event, length) -> {
      if (!seen.add(event)) return;
      REPLIES.println(event + "\t" + sequences.size());
      sequences.add(new Sequence(run.steps.subList(0, length), event));
    });
  }

  private static Run replay(Program program, List<Step> steps, List<Fact> facts) {
    Run run = new Run(program, facts);
    steps.forEach(run::execute);
    return run;
  }

  private void minimise(Program program, int number, List<Fact> facts) {
    String event = sequences.get(number).event;
    List<Step> steps = sequences.get(number).steps;
    for (int i = steps.size() - 1; i >= 0; i = Math.min(i, steps.size()) - 1) {
      List<Step> fewer = new ArrayList<>(steps);
      fewer.remove(i);
      Run run = replay(program, fewer, facts);
      if (run.events.containsKey(event)) steps = run.steps.subList(0, run.events.get(event));
    }
    sequences.set(number, new Sequence(steps, event));
    replay(program, steps, facts).toJava().forEach(line -> REPLIES.println("java\t" + line));
  }

  private static void confirm(Program program) throws ReflectiveOperationException {
    try {
      program.load().loadClass("p.Replay").getMethod("main", String[].class).invoke(null, (Object) new String[0]);
    } catch (InvocationTargetException e) {
      Throwable thrown = e.getCause();
      REPLIES.println("threw\t" + (thrown instanceof Clauses.Broken ? thrown.getMessage() : thrown.getClass().getName()));
    }
  }
}
