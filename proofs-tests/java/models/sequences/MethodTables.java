// SPDX-License-Identifier: Apache-2.0
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Usage: {@code MethodTables SUBJECTS TEXTS CLASSES}, on a JVM that has CLASSES, the compiled Java models, in
 * java.base. Compares them and the Javalite models in the folder TEXTS with the JDK's classes, and prints each fault.
 */
public final class MethodTables {
  private static final Pattern KEY =
      Pattern.compile("(?m)^(java/\\S+) (instead-of-|open-|likely-)?(\\w+|<init>) (\\(\\S+)$");

  private final Set<String> faults = new TreeSet<>();
  /** The classes in which a model replaces code that runs on an object. */
  private final Set<Class<?>> modelled = new HashSet<>();

  private MethodTables() {}

  private static Optional<Class<?>> find(String internalName) {
    try {
      return Optional.of(Class.forName(internalName.replace('/', '.'), false, ClassLoader.getPlatformClassLoader()));
    } catch (ClassNotFoundException e) {
      return Optional.empty();  // a class of another version of the JDK, or a helper of the models
    }
  }

  private static boolean isVisible(Member member) {
    return Modifier.isPublic(member.getModifiers()) || Modifier.isProtected(member.getModifiers());
  }

  private static boolean mayHaveSubclasses(Class<?> type) {
    return Modifier.isPublic(type.getModifiers()) && !Modifier.isFinal(type.getModifiers())
        && Arrays.stream(type.getDeclaredConstructors()).anyMatch(MethodTables::isVisible);
  }

  private static String withoutTopics(String names) { return names.replaceAll("_[A-Za-z]+", ""); }

  private static String descriptor(Method method) {
    return withoutTopics(
        MethodType.methodType(method.getReturnType(), method.getParameterTypes()).toMethodDescriptorString());
  }

  /** Returns the methods of this name that the class declares or inherits. */
  private static List<Method> named(Class<?> type, String name) {
    List<Method> all = new ArrayList<>(List.of(type.getMethods()));
    for (Class<?> c = type; c != null; c = c.getSuperclass()) all.addAll(List.of(c.getDeclaredMethods()));
    return all.stream().filter(method -> method.getName().equals(name)).toList();
  }

  /** A user's method would override a visible one that only the model has. No user's name contains a dollar sign. */
  private void checkOverlay(Class<?> overlay, Class<?> target) {
    for (Method method : overlay.getDeclaredMethods()) {
      if (Modifier.isStatic(method.getModifiers())) continue;
      modelled.add(target);
      if (!isVisible(method) || method.getName().contains("$") || !mayHaveSubclasses(target)) continue;
      if (named(target, method.getName()).stream().noneMatch(other -> descriptor(other).equals(descriptor(method)))) {
        faults.add(overlay.getName() + " adds " + method.getName() + ", which a subclass could override");
      }
    }
  }

  /** A model with a wrong descriptor replaces nothing. A question mark makes a family of helpers. */
  private void checkText(Class<?> target, String name, String descriptor) {
    List<Method> overloads = named(target, name);
    Optional<Method> replaced = overloads.stream().filter(method -> descriptor(method).equals(descriptor)).findAny();
    if (replaced.isPresent() && !Modifier.isStatic(replaced.get().getModifiers())) modelled.add(target);
    if (replaced.isEmpty() && !descriptor.contains("?") && overloads.stream().anyMatch(MethodTables::isVisible)) {
      faults.add(target.getName() + " has no method " + name + descriptor);
    }
  }

  private void checkTexts(String text) {
    for (Matcher key = KEY.matcher(text); key.find(); ) {
      Optional<Class<?>> target = find(key.group(1));
      if (target.isEmpty()) continue;
      if ("instead-of-".equals(key.group(2)) || key.group(3).equals("<init>")) modelled.add(target.get());
      else checkText(target.get(), key.group(3), key.group(4));
    }
  }

  private void checkSubjects(Path file) throws IOException, ClassNotFoundException {
    List<Subject> subjects = Subject.readAll(file);
    String text = Files.readString(file);
    for (Class<?> type : modelled) {
      boolean isCovered = subjects.stream().anyMatch(subject -> type.isAssignableFrom(subject.type()));
      if (mayHaveSubclasses(type) && !isCovered && !text.contains("\nexempt " + type.getName() + " ")) {
        faults.add(type.getName() + " has models, and is neither a subject nor exempt in " + file.getFileName());
      }
    }
  }

  private static List<Path> filesBelow(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  public static void main(String[] words) throws IOException, ClassNotFoundException {
    MethodTables tables = new MethodTables();
    for (Path file : filesBelow(Path.of(words[1]))) tables.checkTexts(Files.readString(file));
    Path classes = Path.of(words[2]);
    for (Path file : filesBelow(classes)) {
      String name = classes.relativize(file).toString().replace(".class", "");
      if (!name.contains("_")) continue;
      find(withoutTopics(name)).ifPresent(target -> tables.checkOverlay(find(name).orElseThrow(), target));
    }
    tables.checkSubjects(Path.of(words[0]));
    tables.faults.forEach(System.out::println);
    System.out.println(tables.modelled.size() + " classes, " + tables.faults.size() + " faults");
    System.exit(tables.faults.isEmpty() ? 0 : 1);
  }
}
