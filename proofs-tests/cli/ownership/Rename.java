// SPDX-License-Identifier: Apache-2.0
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.ElementFilter;
import javax.tools.ToolProvider;

/**
 * Writes three forms of each source, into the folders distinct, alike and more. In the first, all fields and private methods have
 * new and distinct names. In the second, fields of different classes have the same names, and those methods begin with "compare".
 * The third has two more methods, which nothing calls. Prints the old names of each source on one line. Lines keep their numbers.
 */
public final class Rename extends TreePathScanner<Void, Void> {
  private static final String UNCALLED =
      " private static Object zzBoxes(int n) { return n; }"
          + " private static Runnable zzLambda() { return () -> {}; } ";

  private final Trees trees;
  private final CompilationUnitTree unit;
  private final String text;
  private final String invariant;
  private final Map<Element, Integer> numbers = new HashMap<>();
  private final TreeMap<Integer, Element> uses = new TreeMap<>();
  private int endOfClass;

  private Rename(Trees trees, CompilationUnitTree unit, String invariant) throws IOException {
    this.trees = trees;
    this.unit = unit;
    this.text = unit.getSourceFile().getCharContent(true).toString();
    this.invariant = invariant;
  }

  /** The arguments are pairs of a source and the name of its invariant. */
  public static void main(String[] arguments) throws IOException {
    var compiler = ToolProvider.getSystemJavaCompiler();
    var files = compiler.getStandardFileManager(null, null, null);
    for (int i = 0; i < arguments.length; i += 2) {
      var sources = files.getJavaFileObjects(arguments[i]);
      var task = (JavacTask) compiler.getTask(null, files, d -> {}, List.of(), null, sources);
      CompilationUnitTree unit = task.parse().iterator().next();
      task.analyze();
      var rename = new Rename(Trees.instance(task), unit, arguments[i + 1]);
      rename.scan(unit, null);
      write(Path.of("distinct", arguments[i]), rename.renamed(false));
      write(Path.of("alike", arguments[i]), rename.renamed(true));
      write(
          Path.of("more", arguments[i]),
          new StringBuilder(rename.text).insert(rename.endOfClass - 1, UNCALLED));
      rename.numbers.keySet().forEach(member -> System.out.print(member.getSimpleName() + "|"));
      System.out.println("(zz|compare)[a-z]?[0-9]+");
    }
  }

  private static void write(Path file, CharSequence text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private CharSequence renamed(boolean areAlike) {
    var result = new StringBuilder(text);
    uses.descendingMap()
        .forEach(
            (at, member) ->
                result.replace(at, at + member.getSimpleName().length(), nameOf(member, areAlike)));
    return result;
  }

  private String nameOf(Element member, boolean areAlike) {
    if (areAlike && member.getKind() == ElementKind.METHOD) {
      return "compare" + numbers.get(member);
    }
    if (!areAlike || member.getModifiers().contains(Modifier.STATIC)) {
      return "zz" + numbers.get(member);
    }
    Element owner = member.getEnclosingElement();
    return "zzf" + (visibleBefore(owner) + fieldsOf(owner).indexOf(member));
  }

  private static List<? extends Element> fieldsOf(Element owner) {
    return ElementFilter.fieldsIn(owner.getEnclosedElements());
  }

  /** A field must not hide one of a superclass or of an outer object. */
  private static int visibleBefore(Element inner) {
    int count = 0;
    if (inner instanceof TypeElement type && type.getSuperclass() instanceof DeclaredType above) {
      count = visibleBefore(above.asElement()) + fieldsOf(above.asElement()).size();
    }
    Element outer = inner.getEnclosingElement();
    if (outer != null && !inner.getModifiers().contains(Modifier.STATIC)) {
      count = Math.max(count, visibleBefore(outer) + fieldsOf(outer).size());
    }
    return count;
  }

  private int end(Tree tree) {
    return (int) trees.getSourcePositions().getEndPosition(unit, tree);
  }

  /** Notes the first occurrence of the current member's name from there on. */
  private void note(int from) {
    Element member = trees.getElement(getCurrentPath());
    if (member == null || from < 0 || trees.getTree(member) == null) {
      return;
    }
    boolean isRenamed =
        member.getKind() == ElementKind.FIELD
            ? member.getEnclosingElement().getKind() != ElementKind.RECORD
            : member.getKind() == ElementKind.METHOD
                && member.getModifiers().contains(Modifier.PRIVATE)
                && !member.getSimpleName().contentEquals(invariant);
    Matcher name =
        Pattern.compile("\\b" + Pattern.quote(member.getSimpleName().toString()) + "\\b")
            .matcher(text);
    if (isRenamed && name.find(from)) {
      numbers.putIfAbsent(member, numbers.size());
      uses.put(name.start(), member);
    }
  }

  @Override
  public Void visitClass(ClassTree tree, Void unused) {
    super.visitClass(tree, unused);
    if (tree.getKind() == Tree.Kind.CLASS) {
      endOfClass = end(tree);
    }
    return null;
  }

  @Override
  public Void visitVariable(VariableTree tree, Void unused) {
    note(tree.getType() == null ? -1 : end(tree.getType()));
    return super.visitVariable(tree, unused);
  }

  @Override
  public Void visitMethod(MethodTree tree, Void unused) {
    note(tree.getReturnType() == null ? -1 : end(tree.getReturnType()));
    return super.visitMethod(tree, unused);
  }

  @Override
  public Void visitIdentifier(IdentifierTree tree, Void unused) {
    note(end(tree) - tree.getName().length());
    return null;
  }

  @Override
  public Void visitMemberSelect(MemberSelectTree tree, Void unused) {
    note(end(tree) - tree.getIdentifier().length());
    return super.visitMemberSelect(tree, unused);
  }

  @Override
  public Void visitMemberReference(MemberReferenceTree tree, Void unused) {
    note(end(tree) - tree.getName().length());
    return super.visitMemberReference(tree, unused);
  }
}
