// SPDX-License-Identifier: Apache-2.0
#include "drivers.hpp"

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::equiv {

namespace {

using classfile::Assembler;
using classfile::Opcode;

/// Ends the class with its entry.
std::string class_with(const MemberName& entry, Assembler& code,
                       unsigned flags = kPublic | kStatic) {
  code.end_method(flags, entry.name, entry.descriptor);
  return bytes_of(code.finish()->file).value_or("");
}

}  // namespace

Driver subclass_driver(const MemberName& constructor) {
  const MemberName entry{constructor.owner + "$$Subclass", constructor.name,
                         constructor.descriptor};
  Assembler code(entry.owner, kPublic);
  code.file().super_name = constructor.owner;
  code.forward(Opcode::invokespecial, code.pool().method(constructor), entry.descriptor);
  const std::string bytes = class_with(entry, code, kPublic);
  return {entry, bytes, bytes, "the constructor of " + short_name(constructor.owner)};
}

Driver initialising_driver(const std::string& of_class) {
  const MemberName entry{"heapsum/Initialise", "main", "([Ljava/lang/String;)V"};
  const auto main = [&](Assembler& code) {
    code.op(Opcode::pop);
    code.give_back({});
    return class_with(entry, code);
  };
  Assembler by_new(entry.owner, kPublic | kAbstract), by_name(entry.owner, kPublic | kAbstract);
  by_new.op(Opcode::new_, by_new.pool().class_of(of_class));
  const std::string name = classfile::java_name(of_class);
  by_name.op(Opcode::ldc_w, by_name.pool().add(classfile::StringConstant{name}));
  by_name.call(Opcode::invokestatic, "java/lang/Class", "forName",
               "(Ljava/lang/String;)Ljava/lang/Class;");
  return {entry, main(by_new), main(by_name), "the initialization of " + short_name(of_class)};
}

Driver reading_driver(std::size_t number, const std::set<MemberName>& statics,
                      const std::set<MemberName>& of_objects) {
  const std::string owner = "heapsum/Reading" + std::to_string(number);
  const MemberName entry{owner, "fields", "(L" + owner + ";)Z"};
  Assembler code(entry.owner, kPublic | kAbstract);
  for (const std::set<MemberName>* fields : {&statics, &of_objects})
    for (const MemberName& field : *fields) {
      if (fields == &of_objects) code.op(Opcode::aconst_null);
      code.op(fields == &statics ? Opcode::getstatic : Opcode::getfield, code.pool().field(field));
      code.drop(classfile::parse_field_descriptor(field.descriptor));
    }
  code.op(Opcode::iconst_1, classfile::Immediate{1});
  code.op(Opcode::ireturn);
  return {entry, class_with(entry, code)};
}

}  // namespace heapsum::equiv
