// SPDX-License-Identifier: Apache-2.0
package driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The class files of a generated program. Its classes are in the packages p and q. */
record Program(Map<String, byte[]> classes) {
  static Program read(Path folder) throws IOException {
    Map<String, byte[]> classes = new TreeMap<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(one -> one.toString().endsWith(".class")).toList()) {
        classes.put(folder.relativize(file).toString().replaceFirst("\\.class$", "").replace('/', '.'), Files.readAllBytes(file));
      }
    }
    return new Program(classes);
  }

  static boolean owns(String className) {
    return className.startsWith("p.") || className.startsWith("q.");
  }

  static boolean owns(Class<?> type) {
    return owns(type.getName());
  }

  /** Returns a class loader in which no class of the program is initialised yet. */
  ClassLoader load() {
    ClassLoader loader = new ClassLoader(Program.class.getClassLoader()) {
      @Override
      protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        byte[] bytes = classes.get(name);
        if (bytes == null) return super.loadClass(name, resolve);
        Class<?> known = findLoadedClass(name);
        return known != null ? known : defineClass(name, bytes, 0, bytes.length);
      }
    };
    loader.setDefaultAssertionStatus(true);
    return loader;
  }
}
