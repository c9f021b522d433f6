// SPDX-License-Identifier: Apache-2.0
#include "script_writers.hpp"

#include <heapsum/analysis/jdk.hpp>
#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::drivers {
namespace {

using classfile::Opcode;

/// A writer may test its arguments before its state, so they are 1 or "a" where the type allows that.
void add_usual_argument(const classfile::FieldType& type, std::vector<Operation>& code) {
  using enum Operation::Kind;
  const std::string descriptor = classfile::descriptor_of(type);
  const auto is_among = [&](std::string_view all) { return analysis::is_among(descriptor, all); };
  if (is_among("Ljava/lang/String; Ljava/lang/CharSequence;"))
    return code.push_back({string, Opcode::nop, {.owner = {}, .name = "a", .descriptor = {}}});
  const bool is_boxed =
      is_among("Ljava/lang/Integer; Ljava/lang/Number; Ljava/lang/Comparable; Ljava/lang/Object;");
  if (descriptor.size() > 1 && !is_boxed) return code.push_back({plain, Opcode::aconst_null});
  code.push_back({.kind = integer, .number = 1});
  if (is_boxed)
    code.push_back(
        {call, Opcode::invokestatic, {"java/lang/Integer", "valueOf", "(I)Ljava/lang/Integer;"}});
  if (descriptor == "J") code.push_back({plain, Opcode::i2l});
  if (descriptor == "F") code.push_back({plain, Opcode::i2f});
  if (descriptor == "D") code.push_back({plain, Opcode::i2d});
}

}  // namespace

Expression call_of_writer(std::size_t receiver, const classfile::MethodPlace& writer) {
  const classfile::MemberName name{writer.owner->name, std::string(writer.method->name),
                                   std::string(writer.method->descriptor)};
  Expression all{.descriptor = name.descriptor.substr(name.descriptor.find(')') + 1),
                 .code = {{.kind = Operation::Kind::slot, .number = receiver},
                          {Operation::Kind::of_class, Opcode::checkcast, name}}};
  for (const classfile::FieldType& type : writer.method->type->parameters)
    add_usual_argument(type, all.code);
  if (writer.owner->is_interface())
    all.code.push_back({Operation::Kind::interface_call, Opcode::invokeinterface, name});
  else
    all.code.push_back({Operation::Kind::call, Opcode::invokevirtual, name});
  return all;
}

}  // namespace heapsum::drivers
