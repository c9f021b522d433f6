// SPDX-License-Identifier: Apache-2.0
package driver;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The public classes and methods of the JDK's core packages, without those that reach the system or do not end. */
final class JdkApi {
  static final List<String> PACKAGES = List.of("java.lang", "java.util", "java.util.function", "java.util.stream",
      "java.util.concurrent.atomic", "java.math", "java.time");
  /** Most of java.lang reaches the system, so its other classes are listed. */
  private static final Pattern OF_LANGUAGE = Pattern.compile(
      "Boolean|Byte|Character|CharSequence|Comparable|Double|Float|Integer|Iterable|Long|Math|Number|Short|String(Buffer|Builder)?");
  private static final Pattern SYSTEM_CLASS = Pattern.compile(
      ".*(Bundle|Calendar|Clock|Error|Exception|Formatter|InstantSource|Loader|Permission|Random|Scanner|Timer|TimeZone|Updater).*");
  private static final Pattern SYSTEM_METHOD = Pattern.compile("(.etDefault|getAvailable|notify|parallel|random|system|load|store).*"
      + "|wait|now|shuffle|generate|iterate|datesUntil|list|save|getClass|describeConstable|resolveConstantDesc|get(Boolean|Integer|Long)");

  final List<Class<?>> classes = new ArrayList<>();
  private final Map<Class<?>, List<Executable>> members = new HashMap<>();

  JdkApi() throws IOException, ClassNotFoundException {
    Path base = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("modules", "java.base");
    for (String in : PACKAGES)
      try (Stream<Path> files = Files.list(base.resolve(in.replace('.', '/')))) {
        for (String file : files.map(one -> one.getFileName().toString()).filter(one -> one.matches("\\w+\\.class")).sorted().toList())
          add(in, file.substring(0, file.indexOf('.')));
      }
  }

  private void add(String in, String name) throws ClassNotFoundException {
    if (in.equals("java.lang") ? !OF_LANGUAGE.matcher(name).matches() : SYSTEM_CLASS.matcher(name).matches()) return;
    Class<?> found = Class.forName(in + "." + name, false, null);
    if (Modifier.isPublic(found.getModifiers())) classes.add(found);
  }

  /** Returns the constructors and static methods. */
  List<Executable> factories(Class<?> of) {
    return members(of).stream().filter(one -> !needsReceiver(one)).toList();
  }

  List<Executable> methods(Class<?> of) {
    return members(of).stream().filter(JdkApi::needsReceiver).toList();
  }

  static boolean needsReceiver(Executable member) {
    return member instanceof Method && !Modifier.isStatic(member.getModifiers());
  }

  static Class<?> resultOf(Executable member) {
    return member instanceof Method method ? method.getReturnType() : member.getDeclaringClass();
  }

  private List<Executable> members(Class<?> of) {
    if (!classes.contains(of) && of != Map.Entry.class) return List.of();
    return members.computeIfAbsent(of, key -> Stream.<Executable>concat(Stream.of(of.getConstructors()), Stream.of(of.getMethods()))
        .filter(one -> !one.isSynthetic() && one.getExceptionTypes().length == 0 && one.getDeclaringClass() != Object.class)
        .filter(one -> Modifier.isPublic(resultOf(one).getModifiers()) && !SYSTEM_METHOD.matcher(one.getName()).matches())
        .sorted(Comparator.comparing(Executable::toString)).toList());
  }
}
