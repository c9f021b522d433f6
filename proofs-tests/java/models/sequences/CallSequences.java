// SPDX-License-Identifier: Apache-2.0
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;

/**
 * Usage: {@code CallSequences SUBJECTS GROUP SEED FOLDER}. Compiles two classes into the folder, which has Arguments.
 * {@code Sequences.main} prints the outcomes of seeded calls on the group's subjects, with each call that a subject
 * makes of its own overridable methods. {@code Refused.call(n)} calls the n-th method that heapsum must refuse.
 */
public final class CallSequences {
  private CallSequences() {}

  public static void main(String[] words) throws IOException, ClassNotFoundException {
    List<Subject> subjects = Subject.readAll(Path.of(words[0]));
    StringBuilder sequences = new StringBuilder();
    StringBuilder refused = new StringBuilder();
    int count = 0;
    for (Subject subject : subjects) {
      if (!subject.group().equals(words[1])) continue;
      sequences.append(subject.sequences(Integer.parseInt(words[2])));
      for (String call : subject.refusedCalls()) refused.append("case %d: %s; break;\n".formatted(count++, call));
    }
    Path folder = Path.of(words[3]);
    Path first = Files.writeString(folder.resolve("Sequences.java"),
        "public class Sequences { public static void main(String[] words) {\n" + sequences + "} }\n");
    Path second = Files.writeString(folder.resolve("Refused.java"),
        "class Refused { static void call(int n) throws Exception { switch (n) {\n" + refused + "} } }\n");
    System.out.println(count);
    System.exit(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-g", "-nowarn", "-encoding", "UTF-8",
        "-proc:none", "-cp", words[3], "-d", words[3], first.toString(), second.toString()));
  }
}
