import jdk.internal.org.objectweb.asm.*;

/** Adds the calls of Branches to a class, with the library that Java has inside up to 24. */
final class Branching extends MethodVisitor {
  private final String method;
  private final java.util.List<Label> handlers = new java.util.ArrayList<>();
  private final boolean watchesArrays;
  private int sites, writes, stores, calls, copies, streams, entered = -1;

  private Branching(MethodVisitor next, String method, boolean watchesArrays) {
    super(Opcodes.ASM8, next);
    this.method = method;
    this.watchesArrays = watchesArrays;
  }

  static byte[] marked(byte[] code, boolean watchesArrays) {
    ClassReader reader = new ClassReader(code);
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(new ClassVisitor(Opcodes.ASM8, writer) {
      @Override
      public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        MethodVisitor next = super.visitMethod(access, name, descriptor, signature, thrown);
        return new Branching(next, reader.getClassName() + "." + name + descriptor, watchesArrays);
      }
    }, 0);
    return writer.toByteArray();
  }

  private void call(String name, String key, String branch) {
    super.visitLdcInsn(branch);
    super.visitMethodInsn(Opcodes.INVOKESTATIC, "Branches", name, "(" + key + "Ljava/lang/String;)V", false);
  }

  private void select(int[] keys) {
    super.visitInsn(Opcodes.DUP);
    call("selects", "I", Branches.addSwitch(method + "#" + sites++, keys));
  }

  @Override
  public void visitCode() {
    super.visitCode();
    call("enters", "", method);
  }

  @Override
  public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
    if (Branches.maySet(owner, name, descriptor)) call("calls", "", method + "#wc" + calls++);
    if (Copies.isArraycopy(owner, name)) call("arraycopy", "Ljava/lang/Object;ILjava/lang/Object;II", method + "#wd" + copies++);
    else super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    if (Copies.returnsCopy(owner, name)) passResult("copied", method + "#wd" + copies++, descriptor);
    if (StreamSizes.isCounted(owner, name, descriptor)) passResult("streams", method + "#s" + streams++, descriptor);
  }

  private void passResult(String to, String site, String descriptor) {
    super.visitLdcInsn(site);
    super.visitMethodInsn(Opcodes.INVOKESTATIC, "Branches", to, "(Ljava/lang/Object;Ljava/lang/String;)Ljava/lang/Object;", false);
    super.visitTypeInsn(Opcodes.CHECKCAST, Type.getReturnType(descriptor).getInternalName());
  }

  @Override
  public void visitTryCatchBlock(Label begin, Label end, Label handler, String type) {
    if (Branches.isNamedHandler(type) && !handlers.contains(handler)) handlers.add(handler);
    super.visitTryCatchBlock(begin, end, handler, type);
  }

  @Override
  public void visitLabel(Label label) {
    entered = handlers.indexOf(label);
    super.visitLabel(label);
  }

  /** A handler begins by storing its exception. No code may stand between its label and its frame. */
  @Override
  public void visitVarInsn(int opcode, int local) {
    if (entered >= 0) call("takes", "", method + "#h" + entered);
    entered = -1;
    super.visitVarInsn(opcode, local);
  }

  @Override
  public void visitFieldInsn(int opcode, String owner, String name, String type) {
    if (opcode == Opcodes.PUTFIELD && Branches.isWatched(owner, method)) {
      boolean isWide = Type.getType(type).getSize() == 2;
      // These leave a copy of the object above the value.
      super.visitInsn(isWide ? Opcodes.DUP2_X1 : Opcodes.DUP2);
      super.visitInsn(isWide ? Opcodes.POP2 : Opcodes.POP);
      if (isWide) super.visitInsn(Opcodes.DUP_X2);
      super.visitFieldInsn(Opcodes.GETFIELD, owner, name, type);
      super.visitLdcInsn(method + "#w" + writes++);
      super.visitMethodInsn(Opcodes.INVOKESTATIC, "Branches", "written", Branches.descriptorOfWritten(type), false);
      if (type.length() > 1) super.visitTypeInsn(Opcodes.CHECKCAST, Type.getType(type).getInternalName());
    }
    super.visitFieldInsn(opcode, owner, name, type);
  }

  @Override
  public void visitInsn(int opcode) {
    String type = watchesArrays ? Branches.storedType(opcode, method) : null;
    if (type != null) {
      boolean isWide = Type.getType(type).getSize() == 2;
      // These leave a copy of the array and the index above the value.
      super.visitInsn(isWide ? Opcodes.DUP2_X2 : Opcodes.DUP_X2);
      super.visitInsn(isWide ? Opcodes.POP2 : Opcodes.POP);
      super.visitInsn(isWide ? Opcodes.DUP2_X2 : Opcodes.DUP2_X1);
      super.visitInsn(opcode - Opcodes.IASTORE + Opcodes.IALOAD);
      super.visitLdcInsn(method + "#wa" + stores++);
      super.visitMethodInsn(Opcodes.INVOKESTATIC, "Branches", "written", Branches.descriptorOfWritten(type), false);
    }
    super.visitInsn(opcode);
  }

  @Override
  public void visitJumpInsn(int opcode, Label target) {
    if (opcode == Opcodes.GOTO || opcode == Opcodes.JSR) {
      super.visitJumpInsn(opcode, target);
      return;
    }
    if (Branches.isUnary(opcode)) super.visitInsn(Branches.isOfObjects(opcode) ? Opcodes.ACONST_NULL : Opcodes.ICONST_0);
    super.visitInsn(Opcodes.ICONST_0 + Branches.relationOf(opcode));
    super.visitLdcInsn(method + "#" + sites + "j");
    super.visitLdcInsn(method + "#" + sites++ + "f");
    super.visitMethodInsn(Opcodes.INVOKESTATIC, "Branches", "jumps", Branches.descriptorOfJumps(opcode), false);
    super.visitJumpInsn(Opcodes.IFNE, target);
  }

  @Override
  public void visitTableSwitchInsn(int least, int most, Label otherwise, Label... targets) {
    select(java.util.stream.IntStream.rangeClosed(least, most).toArray());
    super.visitTableSwitchInsn(least, most, otherwise, targets);
  }

  @Override
  public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] targets) {
    select(keys);
    super.visitLookupSwitchInsn(otherwise, keys, targets);
  }

  @Override
  public void visitMaxs(int stack, int locals) {
    super.visitMaxs(stack + 4, locals);
  }
}
