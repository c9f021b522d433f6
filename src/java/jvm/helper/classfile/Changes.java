import java.lang.classfile.*;
import java.lang.constant.*;

/** What Lines changes in class files, by java.lang.classfile, which Java has from 24 on. */
final class Changes {
  /** Frames are handed on as they are: to make them anew, all classes of the program would have to be loaded. */
  private static final ClassFile FILES = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

  static byte[] answering(byte[] code, java.util.Map<String, String> keys) {
    return FILES.transformClass(FILES.parse(code), (to, part) -> {
      if (part instanceof MethodModel m && keys.get(m.methodName().stringValue() + m.methodType().stringValue()) instanceof String key)
        to.withMethodBody(m.methodName(), m.methodType(), m.flags().flagsMask() & ~ClassFile.ACC_NATIVE,
            body -> answer(body, key, m.methodTypeSymbol().returnType()));
      else to.with(part);
    });
  }

  private static void answer(CodeBuilder to, String key, ClassDesc type) {
    ClassDesc answers = ClassDesc.of("Unknown$Answers");
    if (!type.isPrimitive())
      to.ldc(key).invokestatic(answers, "next", MethodTypeDesc.of(ConstantDescs.CD_Object, ConstantDescs.CD_String)).checkcast(type);
    else
      to.ldc(key).invokestatic(answers, "next" + type.descriptorString(), MethodTypeDesc.of(type, ConstantDescs.CD_String));
    to.return_(TypeKind.from(type));
  }

  static byte[] marked(byte[] code) {
    ClassModel model = FILES.parse(code);
    String file = model.findAttribute(Attributes.sourceFile()).map(a -> a.sourceFile().stringValue()).orElse("");
    return FILES.transformClass(model, ClassTransform.transformingMethods((to, part) -> {
      if (part instanceof CodeModel body) to.withCode(marked -> mark(marked, body, file));
      else to.with(part);
    }));
  }

  /** A mark stands before the first instruction of its line, but behind `new`, whose place frames name. A closing brace has none. */
  private static void mark(CodeBuilder to, CodeModel body, String file) {
    int line = 0;  // that has no mark yet; 0: none
    for (CodeElement part : body) {
      if (part instanceof java.lang.classfile.instruction.LineNumber number) line = number.line();
      if (line != 0 && part instanceof Instruction i && i.opcode() != Opcode.NEW) {
        if (i.opcode() != Opcode.RETURN)
          to.ldc(file).ldc(line).invokestatic(ClassDesc.of("Lines$Seen"), "line", MethodTypeDesc.ofDescriptor("(Ljava/lang/String;I)V"));
        line = 0;
      }
      to.with(part);
    }
    body.findAttribute(Attributes.stackMapTable())
        .ifPresent(frames -> to.with(java.lang.classfile.attribute.StackMapTableAttribute.of(frames.entries())));
  }
}
