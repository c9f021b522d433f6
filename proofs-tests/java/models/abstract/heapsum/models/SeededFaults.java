// SPDX-License-Identifier: Apache-2.0
package heapsum.models;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.tools.ToolProvider;

/**
 * Usage: {@code SeededFaults FAULTS SOURCES CLASSES}. Compiles each fault of the file into a copy of its model, and
 * fails unless Judge finds it. CLASSES has the compiled models and tests.
 */
public final class SeededFaults {
  private static final int MOST_SEQUENCES = 1000;

  private SeededFaults() {}

  private static void compile(Path source, String old, String faulty, Path folder, Path classes) throws IOException {
    String text = Files.readString(source);
    if (!text.contains(old)) throw new IllegalArgumentException(source + " lacks: " + old);
    Path copy = Files.writeString(folder.resolve(source.getFileName()), text.replace(old, faulty));
    int status = ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-cp", classes.toString(),
        "-d", folder.toString(), copy.toString());
    if (status != 0) throw new IllegalArgumentException("the fault does not compile: " + faulty);
  }

  private static boolean isFound(String model, Path folder, Path classes) throws Exception {
    URL[] path = {folder.toUri().toURL(), classes.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())) {
      Object fault = loader.loadClass(Judge.class.getName()).getMethod("firstFault", String.class, int.class)
          .invoke(null, model, MOST_SEQUENCES);
      return ((Optional<?>) fault).isPresent();
    }
  }

  public static void main(String[] words) throws Exception {
    List<String> lines = Files.readAllLines(Path.of(words[0])).stream()
        .filter(line -> !line.isEmpty() && !line.startsWith("#")).toList();
    Path classes = Path.of(words[2]);
    int missed = 0;
    for (int i = 0; i < lines.size(); i += 4) {
      String[] where = lines.get(i + 1).split(" ");
      Path folder = Files.createTempDirectory(classes, "fault");
      compile(Path.of(words[1], where[1] + ".java"), lines.get(i + 2).substring(1).trim(),
          lines.get(i + 3).substring(1).trim(), folder, classes);
      boolean isFound = isFound(where[2], folder, classes);
      System.out.println((isFound ? "found: " : "missed: ") + lines.get(i));
      if (!isFound) missed++;
    }
    System.exit(missed == 0 ? 0 : 1);
  }
}
