// SPDX-License-Identifier: Apache-2.0
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Scanner;
import java.util.Set;
import javax.tools.ToolProvider;

/**
 * Runs mutants on the inputs that their checkers accept, for tools/testing/any_size_judge.py: {@code java Judge SEED}.
 * A line of input has a source file, the digest of its checker and the names of its fields, with tabs between them.
 * The source defines the class Adapter, a {@link Subject}. The answer is a line of JSON.
 * Each mutant has its own class loader, and all share one JVM, because starting javac costs more than judging.
 */
final class Judge {
  private static final int[] NO_KEY = {0};
  private static final int CHECKER_STEPS = 5_000_000;

  private Judge() {}

  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    ValidInputs inputs = null;
    Scanner requests = new Scanner(System.in);
    while (requests.hasNextLine()) {
      String[] words = requests.nextLine().split("\t");
      Kind kind = new Kind(Set.of(words[2].split(" ")));
      if (inputs == null || !inputs.kind.equals(kind)) inputs = new ValidInputs(kind, Long.parseLong(arguments[0]));
      System.out.println(judge(Path.of(words[0]), words[1], inputs));
    }
  }

  private static String judge(Path source, String digest, ValidInputs inputs) throws IOException, ReflectiveOperationException {
    String[] options = {"-proc:none", "-d", source.getParent().toString(), source.toString()};
    if (ToolProvider.getSystemJavaCompiler().run(null, null, new ByteArrayOutputStream(), options) != 0) {
      return "{\"ruling\": \"ill-formed\"}";
    }
    try (URLClassLoader loader = new URLClassLoader(new URL[] {source.getParent().toUri().toURL()})) {
      var constructor = loader.loadClass("Adapter").getDeclaredConstructor();
      constructor.setAccessible(true);
      Subject subject = (Subject) constructor.newInstance();
      return firstBreak(subject, inputs.of(subject, digest));
    }
  }

  private static String firstBreak(Subject subject, List<ValidInputs.Case> cases) {
    if (cases.isEmpty()) return "{\"ruling\": \"vacuous\"}";
    int calls = 0;
    for (ValidInputs.Case valid : cases) {
      for (int key : subject.takesKey() ? valid.keys() : NO_KEY) {
        calls++;
        Optional<String> fault = fault(subject, valid.input(), key);
        if (fault.isPresent()) {
          return String.format("{\"ruling\": \"broken\", \"how\": \"%s\", \"key\": %s, %s}", fault.get(), key, valid.input().json());
        }
      }
    }
    return String.format("{\"ruling\": \"kept\", \"inputs\": %s, \"calls\": %s}", cases.size(), calls);
  }

  private static Optional<String> fault(Subject subject, Input input, int key) {
    String running = "the method";
    subject.load(input);
    try {
      Fuel.fill(2000 + 500 * input.nodes);
      subject.call(key);
      running = "the checker then";
      Fuel.fill(CHECKER_STEPS);
      return subject.valid() ? Optional.empty() : Optional.of("the checker then returns false");
    } catch (StackOverflowError | Fuel.Exhausted endless) {
      return Optional.of(running + " does not end");
    } catch (RuntimeException failure) {
      return Optional.of(running + " throws " + failure.getClass().getSimpleName());
    }
  }
}
