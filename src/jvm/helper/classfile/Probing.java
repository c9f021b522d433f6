import java.lang.classfile.*;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.lang.classfile.instruction.*;
import java.lang.constant.*;

/** Adds the calls of Probes to a class, and collects its constants, with java.lang.classfile, which Java has from 24 on. */
final class Probing {
  private static final ClassFile FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

  static byte[] probed(byte[] code) {
    ClassModel model = FILES.parse(code);
    return FILES.transformClass(model, ClassTransform.transformingMethods((to, part) -> {
      if (part instanceof CodeModel old) to.withCode(probed -> copy(old, probed, model));
      else to.with(part);
    }));
  }

  private static void copy(CodeModel code, CodeBuilder to, ClassModel owner) {
    MethodModel method = code.parent().orElseThrow();
    Probes.Body body = new Probes.Body(owner.thisClass().asInternalName() + "." + method.methodName().stringValue() + method.methodType().stringValue());
    probe(to, body);
    for (CodeElement part : code) {
      java.util.List<SwitchCase> cases =
          part instanceof TableSwitchInstruction t ? t.cases() : part instanceof LookupSwitchInstruction l ? l.cases() : null;
      if (cases != null) for (SwitchCase one : cases) body.constants.add(one.caseValue());
      if (part instanceof ConstantInstruction c && !(c instanceof ConstantInstruction.IntrinsicConstantInstruction))
        body.constants.add(c.constantValue());
      if (cases != null || part instanceof BranchInstruction || part instanceof ReturnInstruction || part instanceof ThrowInstruction)
        probe(to, body);
      to.with(part);
      if (part instanceof InvokeInstruction call) shift(to, call, owner.superclass().orElseThrow().asInternalName());
    }
    code.findAttribute(Attributes.stackMapTable()).ifPresent(frames -> to.with(StackMapTableAttribute.of(frames.entries())));
  }

  private static void shift(CodeBuilder to, InvokeInstruction call, String superclass) {
    Clocks.Reading reading = Clocks.readingOf(call.owner().asInternalName(), call.name().stringValue(), call.type().stringValue(), superclass);
    if (reading == Clocks.Reading.NONE) return;
    ClassDesc type = reading == Clocks.Reading.MILLIS ? ConstantDescs.CD_long : ConstantDescs.CD_Object;
    to.invokestatic(ClassDesc.of("Clocks$Shift"), "later", MethodTypeDesc.of(type, type));
    if (reading != Clocks.Reading.MILLIS) to.checkcast(reading == Clocks.Reading.RESULT ? call.typeSymbol().returnType() : call.owner().asSymbol());
  }

  private static void probe(CodeBuilder to, Probes.Body body) {
    to.ldc(body.newProbe()).invokestatic(ClassDesc.of("Probes$Hit"), "at", MethodTypeDesc.ofDescriptor("(I)V"));
  }
}
