// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import javax.tools.ToolProvider;

/**
 * Runs faulty trees on a JVM, for tools/testing/planted_trees.py: {@code java Judge.java TREES (SOURCE METHOD)...}.
 * A line of TREES is a tree in preorder, with "." for null and "b" or "r" for a node. Its keys are 2, 4, 6 and so on.
 * Each source is compiled into the folder "classes" beside it, and gets one line of output:
 * "ill-formed", "kept", or the first line of TREES (from 0) and the key on which the method fails or breaks {@code valid}.
 * The trees have no loops, and an endless recursion fails by the overflow of the stack.
 */
final class Judge {
  private final Constructor<?> newTree;
  private final Constructor<?> newNode;
  private final Field root;
  private final Field[] fields;
  private final Method valid;
  private final Method method;
  private int lastKey;

  private record Subtree(Object node, int size, int height) {}

  private Judge(Class<?> tree, String name) throws ReflectiveOperationException {
    newTree = open(tree.getDeclaredConstructor());
    root = open(tree.getDeclaredField("root"));
    newNode = open(root.getType().getDeclaredConstructor());
    fields = root.getType().getDeclaredFields();
    AccessibleObject.setAccessible(fields, true);
    valid = open(tree.getDeclaredMethod("valid"));
    method = Arrays.stream(tree.getMethods()).filter(m -> m.getName().equals(name)).findAny().orElseThrow();
  }

  public static void main(String[] arguments) throws Exception {
    List<String> trees = Files.readAllLines(Path.of(arguments[0]));
    for (int i = 1; i < arguments.length; i += 2) {
      Path source = Path.of(arguments[i]);
      Path classes = Files.createDirectories(source.resolveSibling("classes"));
      String[] options = {"-g", "-proc:none", "-d", classes.toString(), source.toString()};
      if (ToolProvider.getSystemJavaCompiler().run(null, null, null, options) != 0) {
        System.out.println("ill-formed");
        continue;
      }
      try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, null)) {
        Class<?> tree = loader.loadClass(source.getFileName().toString().replace(".java", ""));
        System.out.println(new Judge(tree, arguments[i + 1]).firstBreak(trees));
      }
    }
  }

  private static <T extends AccessibleObject> T open(T member) {
    member.setAccessible(true);
    return member;
  }

  private String firstBreak(List<String> trees) throws ReflectiveOperationException {
    for (int i = 0; i < trees.size(); i++) {
      // A tree of n nodes has 2n + 1 letters, and as many positions for a key.
      int keys = method.getParameterCount() == 0 ? 1 : trees.get(i).length();
      for (int key = 1; key <= keys; key++) {
        if (!keeps(trees.get(i), key)) return i + " " + key;
      }
    }
    return "kept";
  }

  private boolean keeps(String preorder, int key) throws ReflectiveOperationException {
    Object tree = newTree.newInstance();
    lastKey = 0;
    root.set(tree, build(preorder.chars().iterator()).node());
    try {
      method.invoke(tree, method.getParameterCount() == 0 ? new Object[0] : new Object[] {key});
      return (Boolean) valid.invoke(tree);
    } catch (InvocationTargetException failure) {
      return false;
    }
  }

  private Subtree build(Iterator<Integer> letters) throws ReflectiveOperationException {
    int letter = letters.next();
    if (letter == '.') return new Subtree(null, 0, 0);
    Subtree left = build(letters);
    lastKey += 2;
    int key = lastKey;
    Subtree right = build(letters);
    int height = Math.max(left.height(), right.height()) + 1;
    Subtree whole = new Subtree(newNode.newInstance(), left.size() + right.size() + 1, height);
    for (Field field : fields) {
      field.set(whole.node(), switch (field.getName()) {
        case "key" -> key;
        case "left" -> left.node();
        case "right" -> right.node();
        case "red" -> letter == 'r';
        case "size" -> whole.size();
        case "height" -> whole.height();
        default -> throw new NoSuchFieldException(field.getName());
      });
    }
    return whole;
  }
}
