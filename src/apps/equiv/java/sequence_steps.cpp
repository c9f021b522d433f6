// SPDX-License-Identifier: Apache-2.0
#include "sequence_steps.hpp"

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::equiv {

/// The driver has one method, which stores the object as soon as it is created.
java::Sequence sequence_in(const classfile::ClassFile& driver, const JavaPair& pair) {
  java::Sequence sequence{.holder = pair.driven.value(), .unobserved = pair.uncompared};
  sequence.unobserved.insert(pair.hidden.begin(), pair.hidden.end());
  for (const classfile::Instruction& i : driver.methods.front().code->instructions) {
    if (i.opcode == classfile::Opcode::putstatic) {
      sequence.of = field_of(driver, i).type.class_name;
    } else if (i.opcode == classfile::Opcode::getstatic && sequence.of.empty()) {
      sequence.start.emplace(field_of(driver, i).owner.name, field_of(driver, i).name);
    } else if (classfile::is_call(i.opcode)) {
      const classfile::MethodRef& m = classfile::called(driver, i);
      std::vector<java::Method>& steps = sequence.of.empty() ? sequence.creation : sequence.calls;
      steps.push_back({std::string(m.owner.name), std::string(m.name), std::string(m.descriptor)});
    }
  }
  return sequence;
}

}  // namespace heapsum::equiv
