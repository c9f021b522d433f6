import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/** Defines rewritten classes as `java` defines the originals: with a code source, and in a package that has the manifest's data. */
abstract class ProgramLoader extends URLClassLoader {
  private static final Map<File, Jar> JARS = new HashMap<>();
  private static final Map<String, Original> ORIGINALS = new ConcurrentHashMap<>();  // by class path and name
  private static final int MOST_ORIGINALS = 500;
  private static volatile ProgramLoader current;

  private final String pathText;

  /** A class file as the class path has it. */
  static final class Original {
    final URL file;
    final byte[] code;

    Original(URL file, byte[] code) {
      this.file = file;
      this.code = code;
    }
  }

  /** The system class loader. It has the resources of the program that runs now. */
  public static final class Resources extends ClassLoader {
    public Resources(ClassLoader parent) {
      super(parent);
    }

    @Override
    protected URL findResource(String name) {
      return current == null ? null : current.findResource(name);
    }

    @Override
    protected Enumeration<URL> findResources(String name) throws IOException {
      return current == null ? Collections.emptyEnumeration() : current.findResources(name);
    }
  }

  private static final class Jar {
    final Set<String> packages = new HashSet<>();
    Manifest manifest;

    static synchronized Jar of(File file) {
      if (!JARS.containsKey(file)) JARS.put(file, new Jar(file));
      return JARS.get(file);
    }

    private Jar(File file) {
      try (JarFile jar = new JarFile(file, false)) {
        manifest = jar.getManifest();
        for (JarEntry entry : Collections.list(jar.entries()))
          if (entry.getName().endsWith(".class")) packages.add(new File(entry.getName()).getParent());
      } catch (IOException e) {
        // A JVM skips such a part of its class path too.
      }
    }
  }

  ProgramLoader(String name, URL[] path) {
    super(name, path, ClassLoader.getPlatformClassLoader());
    pathText = Arrays.toString(path);
    setDefaultAssertionStatus(true);
    WorkFolder.empty();
    current = this;
  }

  /** The files of a class path do not change while a JVM uses it, and finding one takes longer than most calls. */
  final Original originalOf(String name) throws ClassNotFoundException {
    String key = pathText + name;
    Original known = ORIGINALS.get(key);
    if (known != null) return known;
    if (ORIGINALS.size() > MOST_ORIGINALS) ORIGINALS.clear();
    URL file = fileOf(name);
    try (InputStream in = file.openStream()) {
      known = new Original(file, in.readAllBytes());
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
    ORIGINALS.put(key, known);
    return known;
  }

  final URL fileOf(String name) throws ClassNotFoundException {
    URL file = findResource(name.replace('.', '/') + ".class");
    if (file == null) throw new ClassNotFoundException(name);
    return file;
  }

  /** The file is null for a generated class. */
  final Class<?> define(String name, byte[] code, URL file) throws ClassNotFoundException {
    try {
      String in = name.substring(0, Math.max(name.lastIndexOf('.'), 0));
      Manifest manifest = in.isEmpty() || getDefinedPackage(in) != null ? null : manifestOf(in.replace('.', '/'));
      // The package is not sealed, because drivers and stubs join it.
      if (manifest != null) definePackage(in, manifest, null);
      return defineClass(name, code, 0, code.length, file == null ? null : new CodeSource(rootOf(name, file), (CodeSigner[]) null));
    } catch (IOException | URISyntaxException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private static URL rootOf(String name, URL file) throws IOException {
    if (file.getProtocol().equals("jar")) return ((JarURLConnection) file.openConnection()).getJarFileURL();
    return new URL(file, "./" + "../".repeat(name.split("\\.").length - 1));
  }

  /** The first class of a package is often a driver, so the first part of the path that has other classes of it decides. */
  private Manifest manifestOf(String folder) throws IOException, URISyntaxException {
    for (URL part : getURLs()) {
      File root = new File(part.toURI());
      if (root.isFile() && Jar.of(root).packages.contains(folder)) return Jar.of(root).manifest;
      if (!hasClasses(new File(root, folder))) continue;
      // A folder has a manifest only if it was unpacked from an application (programs/project/applications.cpp).
      File unpacked = new File(root, ".manifest");
      if (!unpacked.isFile()) return null;
      try (InputStream in = new FileInputStream(unpacked)) {
        return new Manifest(in);
      }
    }
    return null;
  }

  private static boolean hasClasses(File folder) {
    String[] names = folder.list();
    if (names == null) return false;
    for (String name : names)
      if (name.endsWith(".class") && !name.startsWith(Fuzzer.DRIVER)) return true;
    return false;
  }
}
