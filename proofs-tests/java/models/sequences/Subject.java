// SPDX-License-Identifier: Apache-2.0
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A class of subjects.txt, and the Java code that calls its methods. Reflection finds them. */
record Subject(String group, Class<?> type, String creation, List<String> refused, List<String> skipped) {
  private static final Map<Class<?>, String> SUPPLIERS = suppliers();

  private static Map<Class<?>, String> suppliers() {
    Map<Class<?>, String> all = new HashMap<>();
    for (Method method : Arguments.class.getMethods()) {
      if (method.getName().startsWith("any")) all.put(method.getReturnType(), "Arguments." + method.getName() + "()");
    }
    return all;
  }

  static List<Subject> readAll(Path file) throws IOException, ClassNotFoundException {
    List<Subject> all = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      if (line.isEmpty() || line.startsWith("#") || line.startsWith("exempt ")) continue;
      if (line.startsWith(" ")) {
        List<String> words = List.of(line.trim().split(" "));
        Subject last = all.get(all.size() - 1);
        (words.get(0).equals("refused") ? last.refused : last.skipped).addAll(words.subList(1, words.size()));
      } else {
        String[] words = (line + " ").split(" ", 3);
        all.add(new Subject(words[0], Class.forName(words[1]), words[2].trim(), new ArrayList<>(), new ArrayList<>()));
      }
    }
    return all;
  }

  private static String signature(Method method) {
    return Arrays.stream(method.getParameterTypes()).map(Class::getSimpleName)
        .collect(Collectors.joining(",", method.getName() + "(", ")"));
  }

  private static boolean isAmong(List<String> names, Method method) {
    return names.contains(method.getName()) || names.contains(signature(method));
  }

  /** Returns the public instance methods. Of those with one signature, it has the one with the narrowest result. */
  private List<Method> methods(Predicate<Method> isWanted) {
    Map<String, Method> all = new TreeMap<>();
    for (Method method : type.getMethods()) {
      if (Modifier.isStatic(method.getModifiers()) || method.getDeclaringClass() == Object.class) continue;
      all.merge(signature(method), method, (a, b) -> a.getReturnType().isAssignableFrom(b.getReturnType()) ? b : a);
    }
    return all.values().stream().filter(isWanted).toList();
  }

  private boolean isCallable(Method method) {
    boolean isLazy = method.getReturnType().getName().matches("java.util.(stream.*|Spliterator)");
    boolean isErased = method.isBridge() && method.getName().equals("compareTo");
    return !isLazy && !isErased && SUPPLIERS.keySet().containsAll(List.of(method.getParameterTypes()));
  }

  private String plainObject() {
    return creation.startsWith("= ") ? creation.substring(2) : "new " + type.getName() + "(" + creation + ")";
  }

  /** Returns an expression for a new object. That of a subclass records each call of an overridable method. */
  private String newObject() {
    if (creation.startsWith("= ")) return plainObject();
    return methods(method -> !Modifier.isFinal(method.getModifiers()) && !isAmong(refused, method)
            && !isAmong(skipped, method) && (isCallable(method) || method.getName().equals("append"))).stream()
        .map(Subject::override)
        .collect(Collectors.joining("", plainObject() + " {\n", "}"));
  }

  private static String override(Method method) {
    Class<?>[] types = method.getParameterTypes();
    String parameters = IntStream.range(0, types.length).mapToObj(i -> types[i].getCanonicalName() + " p" + i)
        .collect(Collectors.joining(", "));
    String arguments = IntStream.range(0, types.length).mapToObj(i -> "p" + i).collect(Collectors.joining(", "));
    String thrown = Arrays.stream(method.getExceptionTypes()).map(Class::getName).collect(Collectors.joining(", "));
    return "public %s %s(%s) %s { Arguments.note(\"%s\"); %s super.%2$s(%s); }\n".formatted(
        method.getReturnType().getCanonicalName(), method.getName(), parameters,
        thrown.isEmpty() ? "" : "throws " + thrown, signature(method),
        method.getReturnType() == void.class ? "" : "return", arguments);
  }

  private static String call(String receiver, Method method) {
    return Arrays.stream(method.getParameterTypes()).map(SUPPLIERS::get)
        .collect(Collectors.joining(", ", receiver + "." + method.getName() + "(", ")"));
  }

  /** Returns a statement that makes the sequences. */
  String sequences(int seed) {
    List<Method> called = methods(m -> isCallable(m) && !isAmong(refused, m) && !isAmong(skipped, m));
    StringBuilder cases = new StringBuilder();
    for (Method method : called) {
      String form = method.getReturnType() == void.class ? "%s; return null;" : "return %s;";
      cases.append("case %d: Arguments.note(\"calls %s:\"); %s\n".formatted(
          called.indexOf(method), signature(method), form.formatted(call("it", method))));
    }
    return "Arguments.<%s>drive(\"%s\", %d, () -> %s, (it, which) -> { switch (which) {\n%s} return null; }, %d);\n"
        .formatted(type.getName(), type.getSimpleName(), called.size(), newObject(), cases, seed);
  }

  /** Returns a call of each refused method. */
  List<String> refusedCalls() {
    return methods(m -> isCallable(m) && isAmong(refused, m)).stream().map(m -> call(plainObject(), m)).toList();
  }
}
