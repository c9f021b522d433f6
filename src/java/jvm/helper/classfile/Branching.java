import java.lang.classfile.*;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.lang.classfile.instruction.*;
import java.lang.constant.*;

/** Adds the calls of Branches to a class, with java.lang.classfile, which Java has from 24 on. */
final class Branching {
  private static final ClassFile FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

  static byte[] marked(byte[] code, boolean watchesArrays) {
    ClassModel model = FILES.parse(code);
    return FILES.transformClass(model, ClassTransform.transformingMethods((to, part) -> {
      if (part instanceof CodeModel old) to.withCode(marked -> copy(old, marked, model.thisClass().asInternalName(), watchesArrays));
      else to.with(part);
    }));
  }

  private static void copy(CodeModel code, CodeBuilder to, String owner, boolean watchesArrays) {
    MethodModel model = code.parent().orElseThrow();
    String method = owner + "." + model.methodName().stringValue() + model.methodType().stringValue();
    call(to, "enters", "", method);
    java.util.List<Label> handlers = code.exceptionHandlers().stream()
        .filter(one -> Branches.isNamedHandler(one.catchType().map(type -> type.asInternalName()).orElse(null)))
        .map(ExceptionCatch::handler).distinct().toList();
    int sites = 0, writes = 0, stores = 0, calls = 0, copies = 0, streams = 0;
    for (CodeElement part : code) {
      java.util.List<SwitchCase> cases =
          part instanceof TableSwitchInstruction t ? t.cases() : part instanceof LookupSwitchInstruction l ? l.cases() : null;
      if (cases != null)
        call(to.dup(), "selects", "I", Branches.addSwitch(method + "#" + sites++, cases.stream().mapToInt(SwitchCase::caseValue).toArray()));
      if (part instanceof FieldInstruction f && f.opcode() == Opcode.PUTFIELD && Branches.isWatched(f.owner().asInternalName(), method))
        watch(to, f, method + "#w" + writes++);
      if (part instanceof ArrayStoreInstruction s && watchesArrays && Branches.storedType(s.opcode().bytecode(), method) != null)
        watch(to, s, Branches.storedType(s.opcode().bytecode(), method), method + "#wa" + stores++);
      if (part instanceof InvokeInstruction c && Branches.maySet(c.owner().asInternalName(), c.name().stringValue(), c.type().stringValue()))
        call(to, "calls", "", method + "#wc" + calls++);
      if (part instanceof BranchInstruction b && b.opcode() != Opcode.GOTO && b.opcode() != Opcode.GOTO_W) jump(to, b, method + "#" + sites++);
      else if (part instanceof InvokeInstruction c && Copies.isArraycopy(c.owner().asInternalName(), c.name().stringValue()))
        call(to, "arraycopy", "Ljava/lang/Object;ILjava/lang/Object;II", method + "#wd" + copies++);
      else to.with(part);
      if (part instanceof InvokeInstruction c && Copies.returnsCopy(c.owner().asInternalName(), c.name().stringValue()))
        passResult(to, "copied", method + "#wd" + copies++, c);
      if (part instanceof InvokeInstruction c && StreamSizes.isCounted(c.owner().asInternalName(), c.name().stringValue(), c.type().stringValue()))
        passResult(to, "streams", method + "#s" + streams++, c);
      if (part instanceof LabelTarget at && handlers.contains(at.label())) call(to, "takes", "", method + "#h" + handlers.indexOf(at.label()));
    }
    code.findAttribute(Attributes.stackMapTable()).ifPresent(frames -> to.with(StackMapTableAttribute.of(frames.entries())));
  }

  private static void passResult(CodeBuilder to, String name, String site, InvokeInstruction of) {
    to.ldc(site).invokestatic(ClassDesc.of("Branches"), name, MethodTypeDesc.ofDescriptor("(Ljava/lang/Object;Ljava/lang/String;)Ljava/lang/Object;"))
        .checkcast(of.typeSymbol().returnType());
  }

  private static void jump(CodeBuilder to, BranchInstruction old, String site) {
    int opcode = old.opcode().bytecode();
    if (Branches.isUnary(opcode) && Branches.isOfObjects(opcode)) to.aconst_null();
    else if (Branches.isUnary(opcode)) to.iconst_0();
    to.bipush(Branches.relationOf(opcode)).ldc(site + "j").ldc(site + "f")
        .invokestatic(ClassDesc.of("Branches"), "jumps", MethodTypeDesc.ofDescriptor(Branches.descriptorOfJumps(opcode))).ifne(old.target());
  }

  private static void watch(CodeBuilder to, FieldInstruction write, String name) {
    String type = write.type().stringValue();
    // These leave a copy of the object above the value.
    if (type.equals("J") || type.equals("D")) to.dup2_x1().pop2().dup_x2();
    else to.dup2().pop();
    to.getfield(write.field()).ldc(name)
        .invokestatic(ClassDesc.of("Branches"), "written", MethodTypeDesc.ofDescriptor(Branches.descriptorOfWritten(type)));
    if (type.length() > 1) to.checkcast(write.typeSymbol());
  }

  private static void watch(CodeBuilder to, ArrayStoreInstruction store, String type, String name) {
    // These leave a copy of the array and the index above the value.
    if (type.equals("J") || type.equals("D")) to.dup2_x2().pop2().dup2_x2();
    else to.dup_x2().pop().dup2_x1();
    to.arrayLoad(store.typeKind()).ldc(name)
        .invokestatic(ClassDesc.of("Branches"), "written", MethodTypeDesc.ofDescriptor(Branches.descriptorOfWritten(type)));
  }

  private static void call(CodeBuilder to, String name, String key, String branch) {
    to.ldc(branch).invokestatic(ClassDesc.of("Branches"), name, MethodTypeDesc.ofDescriptor("(" + key + "Ljava/lang/String;)V"));
  }
}
