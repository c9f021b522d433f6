// SPDX-License-Identifier: Apache-2.0
#include <heapsum/classfile/assembler.hpp>

#include <utility>

namespace heapsum::classfile {

namespace {

Opcode after(Opcode first, unsigned n) {
  return static_cast<Opcode>(static_cast<unsigned>(first) + n);
}

}  // namespace

unsigned family_of(const FieldType& type) {
  if (type.is_reference()) return 4;
  if (type.kind == TypeKind::long_) return 1;
  if (type.kind == TypeKind::float_) return 2;
  return type.kind == TypeKind::double_ ? 3 : 0;
}

std::string_view Pool::text(std::string t) {
  return *made_.texts.emplace_back(std::make_unique<std::string>(std::move(t)));
}

PoolIndex Pool::add(Constant c) {
  constants_.push_back(std::move(c));
  return PoolIndex(constants_.size() - 1);
}

PoolIndex Pool::class_of(const std::string& name) {
  const std::string_view kept = text(name);
  return add(ClassConstant{kept, *parse_class_constant(kept)});
}

PoolIndex Pool::field(const std::string& owner, const std::string& name,
                      const std::string& descriptor) {
  const std::string_view of = text(owner), type = text(descriptor);
  return add(
      FieldRef{{of, *parse_class_constant(of)}, text(name), type, *parse_field_descriptor(type)});
}

PoolIndex Pool::method(const MemberName& m) {
  const std::string_view of = text(m.owner), type = text(m.descriptor);
  return add(MethodRef{{of, *parse_class_constant(of)},
                       text(m.name),
                       type,
                       std::make_shared<MethodDescriptor>(*parse_method_descriptor(type)),
                       false});
}

PoolIndex Pool::interface_method(const MemberName& m) {
  const PoolIndex added = method(m);
  std::get<MethodRef>(constants_.back()).in_interface = true;
  return added;
}

void Pool::finish() { made_.file.pool = ConstantPool(std::move(constants_), nullptr); }

Assembler::Assembler(const std::string& name, unsigned flags) {
  constexpr std::uint16_t kJava8 = 52;
  file().major_version = kJava8;
  file().flags.bits = static_cast<std::uint16_t>(flags);
  file().name = pool_.text(name);
  file().super_name = kObject;
}

PoolIndex Assembler::add_field(unsigned flags, const std::string& name,
                               const std::string& descriptor) {
  const std::string_view type = pool_.text(descriptor);
  file().fields.push_back({{static_cast<std::uint16_t>(flags)},
                           pool_.text(name),
                           type,
                           *parse_field_descriptor(type),
                           {}});
  return pool_.field(std::string(file().name), name, descriptor);
}

void Assembler::op(Opcode opcode, Operand operand) {
  code_.instructions.push_back({next_pc(), opcode, std::move(operand)});
}

void Assembler::load(const FieldType& type, std::uint16_t index) {
  op(after(Opcode::iload, family_of(type)), Local{index});
}

void Assembler::give_back(const std::optional<FieldType>& type) {
  op(type ? after(Opcode::ireturn, family_of(*type)) : Opcode::return_);
}

void Assembler::call(Opcode opcode, const std::string& owner, const std::string& name,
                     const std::string& descriptor) {
  op(opcode, pool_.method({owner, name, descriptor}));
}

std::size_t Assembler::jump(Opcode opcode) {
  op(opcode, Branch{0});
  return code_.instructions.size() - 1;
}

void Assembler::land(std::size_t jump) { code_.instructions[jump].operand = Branch{next_pc()}; }

void Assembler::load_all(const MethodDescriptor& type, std::uint16_t first) {
  for (const FieldType& parameter : type.parameters) {
    load(parameter, first);
    first = static_cast<std::uint16_t>(first + parameter.slots());
  }
}

void Assembler::drop(const std::optional<FieldType>& type) {
  if (type) op(type->slots() == 2 ? Opcode::pop2 : Opcode::pop);
}

void Assembler::forward(Opcode call, PoolIndex method, const std::string& descriptor) {
  const auto type = parse_method_descriptor(descriptor);
  if (call != Opcode::invokestatic) op(Opcode::aload, Local{0});
  load_all(*type, call == Opcode::invokestatic ? 0 : 1);
  op(call, method);
  give_back(type->returns);
}

void Assembler::end_method(unsigned flags, const std::string& name, const std::string& descriptor) {
  constexpr unsigned kBeyondLocals = 4;  // a receiver, its copy and a wide result
  const AccessFlags access{static_cast<std::uint16_t>(flags)};
  const std::string_view kept = pool_.text(descriptor);
  const auto type = std::make_shared<MethodDescriptor>(*parse_method_descriptor(kept));
  const auto locals = static_cast<std::uint16_t>(code_.max_locals + type->parameter_slots() +
                                                 (access.is_static() ? 0U : 1U));
  code_.max_stack = static_cast<std::uint16_t>(locals + kBeyondLocals);
  end_method({access, pool_.text(name), kept, type, {}}, locals);
}

void Assembler::end_method(Method method, std::uint16_t locals) {
  code_.max_locals = locals;
  code_.length = static_cast<std::uint32_t>(code_.instructions.size());
  method.code = std::exchange(code_, {});
  file().methods.push_back(std::move(method));
}

std::unique_ptr<MadeClass> Assembler::finish() {
  pool_.finish();
  return std::move(made_);
}

}  // namespace heapsum::classfile
