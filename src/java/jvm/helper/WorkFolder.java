import java.io.File;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** The folder that the program may write to. The files of earlier runs must not use up the sandbox's quota. */
final class WorkFolder {
  private static final int FEW = 8;
  private static final File FOLDER = new File(System.getProperty("heapsum.work"));
  private static final long CREATED = FOLDER.lastModified();

  static void empty() {
    for (File entry : entries()) entry.delete();
  }

  /** Runs that share static fields may rely on what an initializer has created, so a few entries stay, and folders go last. */
  static void makeRoom() {
    List<File> all = entries();
    if (all.size() <= FEW) return;
    int left = all.size();
    for (File entry : all)
      if (!entry.isDirectory() && entry.delete()) left--;
    if (left > FEW) empty();
  }

  /** A folder comes after its entries. Listing is slow in the sandbox, and most programs never write. */
  private static List<File> entries() {
    List<File> all = new ArrayList<>();
    if (FOLDER.lastModified() != CREATED) collect(FOLDER, all);
    return all;
  }

  private static void collect(File folder, List<File> into) {
    File[] entries = folder.isDirectory() && !Files.isSymbolicLink(folder.toPath()) ? folder.listFiles() : null;
    if (entries == null) return;
    for (File entry : entries) {
      collect(entry, into);
      into.add(entry);
    }
  }
}
