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
      if (part instanceof CodeModel old) to.withCode(probed -> copy(old, probed, model.thisClass().asInternalName()));
      else to.with(part);
    }));
  }

  private static void copy(CodeModel code, CodeBuilder to, String owner) {
    MethodModel method = code.parent().orElseThrow();
    Probes.Body body = new Probes.Body(owner + "." + method.methodName().stringValue() + method.methodType().stringValue());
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
    }
    code.findAttribute(Attributes.stackMapTable()).ifPresent(frames -> to.with(StackMapTableAttribute.of(frames.entries())));
  }

  private static void probe(CodeBuilder to, Probes.Body body) {
    to.ldc(body.newProbe()).invokestatic(ClassDesc.of("Probes$Hit"), "at", MethodTypeDesc.ofDescriptor("(I)V"));
  }
}
