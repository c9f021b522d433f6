import java.util.ArrayList;
import java.util.List;
import jdk.internal.org.objectweb.asm.*;

/** Adds the calls of Probes to a class, and collects its constants, with the library that Java has inside up to 24. */
final class Probing extends MethodVisitor {
  private final Probes.Body body;
  private final ClassReader in;
  private final List<Bridge> bridges;

  /** A static method that makes the call of a method reference, so that its result can be varied. */
  private record Bridge(String name, String descriptor, Handle target) {}

  private Probing(MethodVisitor next, String name, ClassReader in, List<Bridge> bridges) {
    super(Opcodes.ASM8, next);
    body = new Probes.Body(name);
    this.in = in;
    this.bridges = bridges;
  }

  static byte[] probed(byte[] code) {
    ClassReader reader = new ClassReader(code);
    ClassWriter writer = new ClassWriter(reader, 0);
    List<Bridge> bridges = new ArrayList<>();
    reader.accept(new ClassVisitor(Opcodes.ASM8, writer) {
      @Override
      public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        return new Probing(super.visitMethod(access, name, descriptor, signature, thrown), reader.getClassName() + "." + name + descriptor,
            reader, bridges);
      }
    }, 0);
    for (Bridge bridge : bridges) write(bridge, writer);
    return writer.toByteArray();
  }

  private static void write(Bridge bridge, ClassWriter to) {
    MethodVisitor code = to.visitMethod(Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC, bridge.name, bridge.descriptor, null, null);
    Handle target = bridge.target;
    code.visitCode();
    if (target.getTag() == Opcodes.H_NEWINVOKESPECIAL) {
      code.visitTypeInsn(Opcodes.NEW, target.getOwner());
      code.visitInsn(Opcodes.DUP);
    }
    int slots = 0;
    for (Type parameter : Type.getArgumentTypes(bridge.descriptor)) {
      code.visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), slots);
      slots += parameter.getSize();
    }
    int opcode = switch (target.getTag()) {
      case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
      case Opcodes.H_NEWINVOKESPECIAL -> Opcodes.INVOKESPECIAL;
      default -> target.isInterface() ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL;
    };
    code.visitMethodInsn(opcode, target.getOwner(), target.getName(), target.getDesc(), target.isInterface());
    vary(code, target.getOwner(), target.getDesc(), readingOf(target));
    code.visitInsn(Type.getReturnType(bridge.descriptor).getOpcode(Opcodes.IRETURN));
    code.visitMaxs(slots + 2, slots);
    code.visitEnd();
  }

  private static Surroundings.Reading readingOf(Handle target) {
    return Surroundings.readingOf(target.getOwner(), target.getName(), target.getDesc(), "");
  }

  private static void vary(MethodVisitor to, String owner, String descriptor, Surroundings.Reading reading) {
    if (reading == Surroundings.Reading.NONE) return;
    to.visitMethodInsn(Opcodes.INVOKESTATIC, "Surroundings$Varied", reading.method, reading.descriptor, false);
    if (reading.needsCast())
      to.visitTypeInsn(Opcodes.CHECKCAST, reading == Surroundings.Reading.NEW_OBJECT ? owner : Type.getReturnType(descriptor).getInternalName());
  }

  private void probe() {
    super.visitLdcInsn(body.newProbe());
    super.visitMethodInsn(Opcodes.INVOKESTATIC, "Probes$Hit", "at", "(I)V", false);
  }

  @Override
  public void visitCode() {
    super.visitCode();
    probe();
  }

  @Override
  public void visitInsn(int opcode) {
    if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN || opcode == Opcodes.ATHROW) probe();
    super.visitInsn(opcode);
  }

  @Override
  public void visitJumpInsn(int opcode, Label target) {
    probe();
    super.visitJumpInsn(opcode, target);
  }

  @Override
  public void visitTableSwitchInsn(int least, int most, Label otherwise, Label... targets) {
    for (int i = 0; i < targets.length; i++) if (targets[i] != otherwise) body.constants.add(least + i);
    probe();
    super.visitTableSwitchInsn(least, most, otherwise, targets);
  }

  @Override
  public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] targets) {
    for (int key : keys) body.constants.add(key);
    probe();
    super.visitLookupSwitchInsn(otherwise, keys, targets);
  }

  @Override
  public void visitIntInsn(int opcode, int operand) {
    if (opcode != Opcodes.NEWARRAY) body.constants.add(operand);
    super.visitIntInsn(opcode, operand);
  }

  @Override
  public void visitLdcInsn(Object constant) {
    body.constants.add(constant);
    super.visitLdcInsn(constant);
  }

  @Override public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
    if (Probes.isExit(owner, name)) super.visitMethodInsn(Opcodes.INVOKESTATIC, "Probes$Hit", "exit", "()V", false);
    super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    vary(mv, owner, descriptor, Surroundings.readingOf(owner, name, descriptor, in.getSuperName()));
  }

  @Override
  public void visitInvokeDynamicInsn(String name, String descriptor, Handle linker, Object... arguments) {
    Object[] given = arguments.clone();
    if (Surroundings.createsFunction(linker.getOwner(), linker.getName()) && given[1] instanceof Handle target
        && readingOf(target) != Surroundings.Reading.NONE) {
      boolean hasReceiver = target.getTag() != Opcodes.H_INVOKESTATIC && target.getTag() != Opcodes.H_NEWINVOKESPECIAL;
      String type = Surroundings.bridgeType(target.getOwner(), target.getName(), target.getDesc(), hasReceiver, descriptor);
      Bridge bridge = new Bridge(Surroundings.BRIDGE + bridges.size(), type, target);
      bridges.add(bridge);
      given[1] = new Handle(Opcodes.H_INVOKESTATIC, in.getClassName(), bridge.name, type, (in.getAccess() & Opcodes.ACC_INTERFACE) != 0);
    }
    super.visitInvokeDynamicInsn(name, descriptor, linker, given);
  }

  @Override
  public void visitMaxs(int stack, int locals) {
    super.visitMaxs(stack + 1, locals);
  }
}
