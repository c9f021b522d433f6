/** Which lines of the program a call goes through: each class is given a call of ours at the beginning of each line. */
final class Lines {
  private static final int MOST = 2000;
  private static final java.util.Map<String, String> FIRST = new java.util.LinkedHashMap<>();
  private static final java.util.Map<String, boolean[]> KNOWN = new java.util.IdentityHashMap<>();
  private static final int LINES = 1 << 16;  // that a class file can number
  // Each call loads its classes anew, and marking them takes longer than most calls. The key is the original class file.
  private static final java.util.Map<String, byte[]> MARKED = new java.util.concurrent.ConcurrentHashMap<>();
  private static final int MOST_CLASSES = 500;
  private static String lastFile;
  private static int lastLine;
  private static boolean[] known;  // the lines of lastFile that were seen

  /** What the marks call. Of each line: when it came first, and after which. */
  public static final class Seen {
    /** Allocates nothing for a line that it knows: in a deep recursion each garbage collection scans the whole stack. */
    public static void line(String file, int line) {
      if (!Thread.currentThread().getName().equals("replay")) return;
      // The name of a file is a constant, so equal names are the same object.
      boolean[] lines = file == lastFile ? known : KNOWN.get(file);
      if (lines == null) KNOWN.put(file, lines = new boolean[LINES]);
      if (!lines[line]) {
        if (FIRST.size() < MOST) FIRST.putIfAbsent(file + ":" + line, lastFile == null ? "" : lastFile + ":" + lastLine);
        lines[line] = true;
      }
      known = lines;
      lastFile = file;
      lastLine = line;
    }
  }

  static void clear() {
    FIRST.clear();
    KNOWN.clear();
    lastFile = null;
  }

  /** " T.java:7<T.java:6 …" in the order in which they came. */
  static String seen() {
    StringBuilder all = new StringBuilder();
    FIRST.forEach((line, before) -> all.append(' ').append(line).append('<').append(before));
    return all.toString();
  }

  /** The class with its marks, in which some methods answer what Unknown says; without marks where there is no room for them. */
  static byte[] marked(byte[] code, java.util.Map<String, String> unknown) {
    byte[] answering = unknown.isEmpty() ? code : Changes.answering(code, unknown);
    if (MARKED.size() > MOST_CLASSES) MARKED.clear();
    String content = new String(answering, java.nio.charset.StandardCharsets.ISO_8859_1);
    try {
      return MARKED.computeIfAbsent(content, unused -> Changes.marked(answering));
    } catch (RuntimeException e) {
      return answering;
    }
  }
}
