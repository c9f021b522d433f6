// SPDX-License-Identifier: Apache-2.0
#include "stub_classes.hpp"

#include <array>

#include <heapsum/classfile/write.hpp>

namespace heapsum::jvm {

namespace {

using classfile::Assembler;
using classfile::MemberName;
using classfile::Opcode;
using StubMethod = lower::JavaNames::Answer;

constexpr unsigned kStubField = classfile::flag::kPublic | classfile::flag::kSynthetic;
// By classfile::family_of.
constexpr std::array kZeros{Opcode::iconst_0, Opcode::lconst_0, Opcode::fconst_0, Opcode::dconst_0,
                            Opcode::aconst_null};

MemberName value_field(const StubMethod& m) {
  return {m.list, "value", m.descriptor.substr(m.descriptor.find(')') + 1)};
}
MemberName next_field(const StubMethod& m) { return {m.list, "next", "L" + m.list + ";"}; }

std::string list_class(const StubMethod& m) {
  Assembler list(m.list, classfile::flag::kPublic);
  for (const MemberName& f : {value_field(m), next_field(m)})
    list.add_field(kStubField, f.name, f.descriptor);
  return bytes_of(list.finish()->file).value_or("");
}

/// Pushes the first value of the list, and takes it off.
void pop_value(const StubMethod& m, Assembler& code) {
  const classfile::PoolIndex list = code.add_field(kStubField, m.field, next_field(m).descriptor);
  const auto get = [&](const MemberName& field) {
    code.op(Opcode::aload_0);
    code.op(Opcode::getfield, list);
    code.op(Opcode::getfield, code.pool().field(field));
  };
  get(value_field(m));
  code.op(Opcode::aload_0);
  get(next_field(m));
  code.op(Opcode::putfield, list);
}

/// A mock passes its arguments and the value to the method that has its contract.
void add_stub_method(const StubMethod& m, Assembler& code) {
  const auto type = classfile::parse_method_descriptor(m.descriptor);
  if (!m.mock.empty()) {
    code.op(Opcode::aload_0);
    code.load_all(*type, 1);
  }
  if (!m.list.empty())
    pop_value(m, code);
  else if (type->returns)
    code.op(kZeros.at(family_of(*type->returns)));
  if (!m.mock.empty())
    code.call(Opcode::invokevirtual, std::string(code.file().name), m.method + "$mock", m.mock);
  code.give_back(type->returns);
  code.end_method(classfile::flag::kPublic, m.method, m.descriptor);
}

}  // namespace

std::map<std::string, std::string> stub_classes(const lower::JavaNames::Stub& stub) {
  if (!stub.bytes.empty()) return {{stub.name, stub.bytes}};
  std::map<std::string, std::string> all;
  Assembler code(stub.name, classfile::flag::kPublic);
  if (stub.of_interface)
    code.file().interfaces.emplace_back(stub.of);
  else
    code.file().super_name = stub.of;
  for (const StubMethod& m : stub.answers) {
    add_stub_method(m, code);
    if (!m.list.empty()) all[m.list] = list_class(m);
  }
  all[stub.name] = bytes_of(code.finish()->file).value_or("");
  return all;
}

}  // namespace heapsum::jvm
