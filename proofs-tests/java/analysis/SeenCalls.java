// SPDX-License-Identifier: Apache-2.0
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import jdk.internal.org.objectweb.asm.ClassReader;
import jdk.internal.org.objectweb.asm.ClassVisitor;
import jdk.internal.org.objectweb.asm.ClassWriter;
import jdk.internal.org.objectweb.asm.Label;
import jdk.internal.org.objectweb.asm.MethodVisitor;
import jdk.internal.org.objectweb.asm.Opcodes;

/**
 * Makes seeded calls on classes of a folder. It prints "call CALLER CALLEE" for each call between the program's methods, also
 * through the JDK, and "write METHOD FIELD" for each write during a seeded call. A member is its class, name and descriptor.
 */
public final class SeenCalls extends ClassLoader {
  private static final int ROUNDS = 6;
  private static final int FUEL = 2000;
  private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
  private static final Set<String> LINES = new TreeSet<>();
  private static int fuel;
  private static String outermost;

  private final Path folder;

  private SeenCalls(Path folder) {
    this.folder = folder;
  }

  public static void main(String[] words) throws ReflectiveOperationException {
    PrintStream out = System.out;
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
    ClassLoader loader = new SeenCalls(Path.of(words[0]));
    for (int n = 1; n < words.length; n++) {
      fuel = Integer.MAX_VALUE;
      drive(Class.forName(words[n].replace('/', '.'), true, loader));
    }
    LINES.forEach(out::println);
  }

  private static void drive(Class<?> subject) throws ReflectiveOperationException {
    SeededArguments arguments = new SeededArguments(new Random(1));
    List<Method> methods = new ArrayList<>(List.of(subject.getDeclaredMethods()));
    Object receiver = arguments.of(subject);
    methods.removeIf(m -> Modifier.isPrivate(m.getModifiers()) || receiver == null && !Modifier.isStatic(m.getModifiers()));
    methods.sort(Comparator.comparing(Method::toString));
    for (int round = 0; round < ROUNDS; round++) {
      for (Method m : methods) {
        fuel = FUEL;
        m.setAccessible(true);
        SeededArguments.attempt(() -> m.invoke(receiver, arguments.of(m)));
      }
    }
  }

  /** Ends a call that takes too long. */
  public static void stepped(String unused) {
    if (--fuel < 0) throw new IllegalStateException();
  }

  public static void entered(String method) {
    stepped(method);
    StackFrame caller = STACK.walk(all -> all.filter(f -> f.getDeclaringClass().getClassLoader() instanceof SeenCalls).skip(1).findFirst()).orElse(null);
    if (caller == null) {
      outermost = method;
    } else {
      LINES.add(String.join(" ", "call", caller.getClassName().replace('.', '/'), caller.getMethodName(), caller.getDescriptor(), method));
    }
  }

  public static void written(String field) {
    LINES.add("write " + outermost + " " + field);
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    String owner = name.replace('.', '/');
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    try {
      new ClassReader(Files.readAllBytes(folder.resolve(owner + ".class"))).accept(new ClassVisitor(Opcodes.ASM8, writer) {
        /** The ASM of JDK 17 refuses sealed classes, so they lose their seal. */
        @SuppressWarnings("deprecation")
        public void visitPermittedSubclassExperimental(String subclass) {}

        @Override
        public MethodVisitor visitMethod(int access, String method, String type, String signature, String[] thrown) {
          return new Hooks(super.visitMethod(access, method, type, signature, thrown), String.join(" ", owner, method, type));
        }
      }, 0);
    } catch (IOException missing) {
      throw new ClassNotFoundException(name, missing);
    }
    byte[] bytes = writer.toByteArray();
    return defineClass(name, bytes, 0, bytes.length);
  }

  private static final class Hooks extends MethodVisitor {
    private final String method;

    Hooks(MethodVisitor next, String method) {
      super(Opcodes.ASM8, next);
      this.method = method;
    }

    private void hook(String name, String argument) {
      visitLdcInsn(argument);
      visitMethodInsn(Opcodes.INVOKESTATIC, "SeenCalls", name, "(Ljava/lang/String;)V", false);
    }

    @Override
    public void visitCode() {
      super.visitCode();
      hook("entered", method);
    }

    @Override
    public void visitJumpInsn(int opcode, Label to) {
      hook("stepped", "");
      super.visitJumpInsn(opcode, to);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String type) {
      super.visitFieldInsn(opcode, owner, name, type);
      boolean writes = opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC;
      if (writes && !name.equals("$assertionsDisabled")) hook("written", String.join(" ", owner, name, type));
    }
  }
}
