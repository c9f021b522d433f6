import jdk.internal.org.objectweb.asm.*;

/** What Lines changes in class files, by the library that Java has inside up to 24. */
final class Changes {
  private static final int API = Opcodes.ASM8;

  static byte[] answering(byte[] code, java.util.Map<String, String> keys) {
    return changed(code, writer -> new Answers(writer, keys));
  }

  static byte[] marked(byte[] code) {
    return changed(code, Marks::new);
  }

  private static byte[] changed(byte[] code, java.util.function.Function<ClassVisitor, ClassVisitor> change) {
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    new ClassReader(code).accept(change.apply(writer), 0);
    return writer.toByteArray();
  }

  private static final class Answers extends ClassVisitor {
    private final java.util.Map<String, String> keys;

    Answers(ClassVisitor next, java.util.Map<String, String> keys) {
      super(API, next);
      this.keys = keys;
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
      String key = keys.get(name + descriptor);
      if (key == null) return super.visitMethod(access, name, descriptor, signature, thrown);
      MethodVisitor to = super.visitMethod(access & ~Opcodes.ACC_NATIVE, name, descriptor, signature, thrown);
      Type type = Type.getReturnType(descriptor);
      boolean isObject = type.getSort() >= Type.ARRAY;
      to.visitCode();
      to.visitLdcInsn(key);
      to.visitMethodInsn(Opcodes.INVOKESTATIC, "Unknown$Answers", isObject ? "next" : "next" + descriptor.charAt(descriptor.length() - 1),
          "(Ljava/lang/String;)" + (isObject ? "Ljava/lang/Object;" : type.getDescriptor()), false);
      if (isObject) to.visitTypeInsn(Opcodes.CHECKCAST, type.getInternalName());
      return finished(to, type.getOpcode(Opcodes.IRETURN));
    }

    /** What there was of the method is dropped. */
    private static MethodVisitor finished(MethodVisitor to, int end) {
      to.visitInsn(end);
      to.visitMaxs(0, 0);
      to.visitEnd();
      return null;
    }
  }

  private static final class Marks extends ClassVisitor {
    private String file = "";

    Marks(ClassVisitor next) {
      super(API, next);
    }

    @Override
    public void visitSource(String source, String debug) {
      file = source;
      super.visitSource(source, debug);
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
      return new MethodMarks(file, super.visitMethod(access, name, descriptor, signature, thrown));
    }
  }

  /** A mark stands before the first instruction of its line: the frame of a branch target comes first. */
  private static final class MethodMarks extends MethodVisitor {
    private final String file;
    private int line = 0;  // that has no mark yet; 0: none

    MethodMarks(String file, MethodVisitor next) {
      super(API, next);
      this.file = file;
    }

    private void mark() {
      if (line == 0) return;
      super.visitLdcInsn(file);
      super.visitLdcInsn(line);
      super.visitMethodInsn(Opcodes.INVOKESTATIC, "Lines$Seen", "line", "(Ljava/lang/String;I)V", false);
      line = 0;
    }

    @Override
    public void visitLineNumber(int number, Label start) {
      super.visitLineNumber(number, start);
      line = number;
    }

    @Override
    public void visitInsn(int code) {
      if (code == Opcodes.RETURN) line = 0;  // a closing brace
      mark();
      super.visitInsn(code);
    }

    @Override
    public void visitIntInsn(int code, int value) {
      mark();
      super.visitIntInsn(code, value);
    }

    @Override
    public void visitVarInsn(int code, int variable) {
      mark();
      super.visitVarInsn(code, variable);
    }

    @Override
    public void visitTypeInsn(int code, String type) {
      if (code != Opcodes.NEW) mark();  // frames name its place
      super.visitTypeInsn(code, type);
    }

    @Override
    public void visitFieldInsn(int code, String owner, String name, String type) {
      mark();
      super.visitFieldInsn(code, owner, name, type);
    }

    @Override
    public void visitMethodInsn(int code, String owner, String name, String type, boolean ofInterface) {
      mark();
      super.visitMethodInsn(code, owner, name, type, ofInterface);
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String type, Handle by, Object... values) {
      mark();
      super.visitInvokeDynamicInsn(name, type, by, values);
    }

    @Override
    public void visitJumpInsn(int code, Label to) {
      mark();
      super.visitJumpInsn(code, to);
    }

    @Override
    public void visitLdcInsn(Object value) {
      mark();
      super.visitLdcInsn(value);
    }

    @Override
    public void visitIincInsn(int variable, int by) {
      mark();
      super.visitIincInsn(variable, by);
    }

    @Override
    public void visitTableSwitchInsn(int least, int most, Label other, Label... to) {
      mark();
      super.visitTableSwitchInsn(least, most, other, to);
    }

    @Override
    public void visitLookupSwitchInsn(Label other, int[] keys, Label[] to) {
      mark();
      super.visitLookupSwitchInsn(other, keys, to);
    }

    @Override
    public void visitMultiANewArrayInsn(String type, int dimensions) {
      mark();
      super.visitMultiANewArrayInsn(type, dimensions);
    }
  }
}
