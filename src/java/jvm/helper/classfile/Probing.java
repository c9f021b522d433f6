import java.lang.classfile.*;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.lang.classfile.instruction.*;
import java.lang.constant.*;
import java.util.ArrayList;
import java.util.List;

/** Adds the calls of Probes to a class, and collects its constants, with java.lang.classfile, which Java has from 24 on. */
final class Probing {
  private static final ClassFile FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

  /** A static method that makes the call of a method reference, so that its result can be varied. */
  private record Bridge(String name, MethodTypeDesc type, DirectMethodHandleDesc target) {}

  static byte[] probed(byte[] code) {
    ClassModel model = FILES.parse(code);
    List<Bridge> bridges = new ArrayList<>();
    return FILES.transformClass(model, ClassTransform.transformingMethods((to, part) -> {
      if (part instanceof CodeModel old) to.withCode(probed -> copy(old, probed, model, bridges));
      else to.with(part);
    }).andThen(ClassTransform.endHandler(to -> bridges.forEach(bridge ->
        to.withMethodBody(bridge.name, bridge.type, ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC,
            body -> write(bridge, body))))));
  }

  private static void copy(CodeModel code, CodeBuilder to, ClassModel owner, List<Bridge> bridges) {
    MethodModel method = code.parent().orElseThrow();
    Probes.Body body = new Probes.Body(owner.thisClass().asInternalName() + "." + method.methodName().stringValue() + method.methodType().stringValue());
    probe(to, body);
    for (CodeElement part : code) {
      List<SwitchCase> cases =
          part instanceof TableSwitchInstruction t ? t.cases() : part instanceof LookupSwitchInstruction l ? l.cases() : null;
      if (cases != null) for (SwitchCase one : cases) body.constants.add(one.caseValue());
      if (part instanceof ConstantInstruction c && !(c instanceof ConstantInstruction.IntrinsicConstantInstruction))
        body.constants.add(c.constantValue());
      if (cases != null || part instanceof BranchInstruction || part instanceof ReturnInstruction || part instanceof ThrowInstruction)
        probe(to, body);
      if (part instanceof InvokeInstruction call && Probes.isExit(call.owner().asInternalName(), call.name().stringValue()))
        to.invokestatic(ClassDesc.of("Probes$Hit"), "exit", MethodTypeDesc.ofDescriptor("()V"));
      if (!(part instanceof InvokeDynamicInstruction site && writeBridged(site, to, owner, bridges))) to.with(part);
      if (part instanceof InvokeInstruction call)
        vary(to, call.owner().asSymbol(), call.typeSymbol(), Surroundings.readingOf(call.owner().asInternalName(), call.name().stringValue(),
            call.type().stringValue(), owner.superclass().orElseThrow().asInternalName()));
    }
    code.findAttribute(Attributes.stackMapTable()).ifPresent(frames -> to.with(StackMapTableAttribute.of(frames.entries())));
  }

  /** Returns false, and writes nothing, unless the call site is a method reference whose result is varied. */
  private static boolean writeBridged(InvokeDynamicInstruction site, CodeBuilder to, ClassModel owner, List<Bridge> bridges) {
    DirectMethodHandleDesc linker = site.bootstrapMethod();
    if (!Surroundings.createsFunction(internalName(linker.owner()), linker.methodName())) return false;
    ConstantDesc[] arguments = site.bootstrapArgs().toArray(ConstantDesc[]::new);
    if (!(arguments[1] instanceof DirectMethodHandleDesc target) || readingOf(target) == Surroundings.Reading.NONE) return false;
    boolean hasReceiver = target.refKind() != DirectMethodHandleDesc.Kind.STATIC.refKind && target.kind() != DirectMethodHandleDesc.Kind.CONSTRUCTOR;
    String type = Surroundings.bridgeType(internalName(target.owner()), target.methodName(), target.lookupDescriptor(), hasReceiver,
        site.type().stringValue());
    Bridge bridge = new Bridge(Surroundings.BRIDGE + bridges.size(), MethodTypeDesc.ofDescriptor(type), target);
    bridges.add(bridge);
    boolean isInterface = (owner.flags().flagsMask() & ClassFile.ACC_INTERFACE) != 0;
    arguments[1] = MethodHandleDesc.ofMethod(isInterface ? DirectMethodHandleDesc.Kind.INTERFACE_STATIC : DirectMethodHandleDesc.Kind.STATIC,
        owner.thisClass().asSymbol(), bridge.name, bridge.type);
    to.invokedynamic(DynamicCallSiteDesc.of(linker, site.name().stringValue(), site.typeSymbol(), arguments));
    return true;
  }

  private static void write(Bridge bridge, CodeBuilder to) {
    DirectMethodHandleDesc target = bridge.target;
    if (target.kind() == DirectMethodHandleDesc.Kind.CONSTRUCTOR) to.new_(target.owner()).dup();
    for (int n = 0; n < bridge.type.parameterCount(); n++) to.loadLocal(TypeKind.from(bridge.type.parameterType(n)), to.parameterSlot(n));
    Opcode opcode = switch (target.kind()) {
      case STATIC, INTERFACE_STATIC -> Opcode.INVOKESTATIC;
      case CONSTRUCTOR -> Opcode.INVOKESPECIAL;
      default -> target.isOwnerInterface() ? Opcode.INVOKEINTERFACE : Opcode.INVOKEVIRTUAL;
    };
    MethodTypeDesc called = MethodTypeDesc.ofDescriptor(target.lookupDescriptor());
    to.invoke(opcode, target.owner(), target.methodName(), called, target.isOwnerInterface());
    vary(to, target.owner(), called, readingOf(target));
    to.return_(TypeKind.from(bridge.type.returnType()));
  }

  private static String internalName(ClassDesc of) {
    String descriptor = of.descriptorString();
    return descriptor.substring(1, descriptor.length() - 1);
  }

  private static Surroundings.Reading readingOf(DirectMethodHandleDesc target) {
    return Surroundings.readingOf(internalName(target.owner()), target.methodName(), target.lookupDescriptor(), "");
  }

  private static void vary(CodeBuilder to, ClassDesc owner, MethodTypeDesc called, Surroundings.Reading reading) {
    if (reading == Surroundings.Reading.NONE) return;
    to.invokestatic(ClassDesc.of("Surroundings$Varied"), reading.method, MethodTypeDesc.ofDescriptor(reading.descriptor));
    if (reading.needsCast()) to.checkcast(reading == Surroundings.Reading.NEW_OBJECT ? owner : called.returnType());
  }

  private static void probe(CodeBuilder to, Probes.Body body) {
    to.ldc(body.newProbe()).invokestatic(ClassDesc.of("Probes$Hit"), "at", MethodTypeDesc.ofDescriptor("(I)V"));
  }
}
